# SPDX-License-Identifier: Apache-2.0
# Programs with stock clients inside the simulator. `./dev clients` creates build/clients; clients
# that are not installed are skipped.
if(NOT FAULTLINE_TESTS OR NOT TARGET faultline_applications)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(client confluent-kafka kafka-python aiokafka kcat java franz-go)
  add_test(NAME applications.${client} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/applications_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${client})
  set_tests_properties(applications.${client} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 600)
endforeach()
add_test(NAME applications.beside_java COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/beside_java_test.py"
         $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients")
set_tests_properties(applications.beside_java PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600)
add_test(NAME applications.kafka_streams COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/kafka_streams_test.py"
         $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients")
set_tests_properties(applications.kafka_streams PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
set_tests_properties(applications.java applications.beside_java applications.kafka_streams applications.franz-go PROPERTIES LABELS "clients;other-registries")
add_test(NAME applications.findings COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/findings_test.py"
         $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients")
set_tests_properties(applications.findings PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 1800 COST 90)
foreach(part Witnesses Drivers Options Table Kafka)
  add_test(NAME libraries.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/libraries_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${part})
  set_tests_properties(libraries.${part} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 900 COST 60)
endforeach()
set_tests_properties(libraries.Kafka PROPERTIES LABELS "clients;other-registries")
foreach(part Conversations Shrinking Folders Guide Kafka)
  add_test(NAME client_bugs.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/client_bugs_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${part})
  set_tests_properties(client_bugs.${part} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 900 COST 40)
endforeach()
set_tests_properties(client_bugs.Kafka PROPERTIES LABELS "clients;other-registries")
add_test(NAME applications.measured COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/measured_test.py"
         $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients")
set_tests_properties(applications.measured PROPERTIES LABELS clients TIMEOUT 600 COST 60)
foreach(part Runs Relays Correct Others)
  add_test(NAME applications.review.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/review_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${part})
  set_tests_properties(applications.review.${part} PROPERTIES LABELS clients TIMEOUT 900 COST 60)
endforeach()
set_tests_properties(applications.review.Correct PROPERTIES LABELS "clients;repetitions")
set_tests_properties(applications.review.Others PROPERTIES LABELS "clients;other-registries")
foreach(part Runs Refusals Sinks Gateways Example Repair)
  add_test(NAME applications.ledger.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/ledger_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${part})
  set_tests_properties(applications.ledger.${part} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 900 COST 60)
endforeach()
set_tests_properties(applications.ledger.Gateways applications.ledger.Repair PROPERTIES LABELS "clients;repetitions")
add_test(NAME applications.hunt COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/hunt_test.py")
set_tests_properties(applications.hunt PROPERTIES ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/analysis/python")
add_test(NAME applications.plain_container COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/plain_container_test.py"
         $<TARGET_FILE:faultline>)
set_tests_properties(applications.plain_container PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120)
foreach(speed Quick Heavy)
  add_test(NAME applications.services.${speed} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/services_test.py"
           $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients" ${speed})
  set_tests_properties(applications.services.${speed} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 900)
endforeach()
# `./dev test` leaves out what has this label.
set_tests_properties(applications.services.Heavy PROPERTIES LABELS "clients;other-registries")
add_test(NAME applications.ci COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/ci_test.py" $<TARGET_FILE:faultline>)
set_tests_properties(applications.ci PROPERTIES TIMEOUT 300)
add_test(NAME classics COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/classics_test.py"
         $<TARGET_FILE:faultline> "${PROJECT_SOURCE_DIR}/build/clients")
set_tests_properties(classics PROPERTIES LABELS "clients;other-registries" SKIP_RETURN_CODE 77 TIMEOUT 1800)
foreach(name files interruption localhost passwords replay system_calls)
  add_test(NAME applications.${name} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py" $<TARGET_FILE:faultline>)
  set_tests_properties(applications.${name} PROPERTIES TIMEOUT 300 ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}")
endforeach()
