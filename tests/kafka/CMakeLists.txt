# SPDX-License-Identifier: Apache-2.0
# The load generator of ./dev bench-kafka.
faultline_executable(kafka_load
  SRCS load_main.cc load_connection.cc load_frames.cc load_topics.cc load_produce.cc load_fetch.cc bare_server.cc
  HDRS load.h load_connection.h load_fetch.h load_frames.h
  DEPS faultline_wire)
set_target_properties(kafka_load PROPERTIES EXCLUDE_FROM_ALL ON)

# Runs the same operations on Apache Kafka, faultline-broker and the broker in the simulator.
if(FAULTLINE_TESTS)
  find_package(nlohmann_json REQUIRED)
  faultline_executable(kafka_differential
    SRCS differential_main.cc differential.cc answer_json.cc known_differences.cc real_target.cc simulated_target.cc
         rights.cc operations.cc operations_topics.cc operations_records.cc operations_groups.cc operations_transactions.cc load_connection.cc
    HDRS differential.h differential_target.h answer_json.h known_differences.h operations.h rights.h load_connection.h
    DEPS faultline_registry faultline_server faultline_world
    PRIVATE_LIBS nlohmann_json::nlohmann_json)
  set_target_properties(kafka_differential PROPERTIES EXCLUDE_FROM_ALL ON)  # `./dev clients` builds it
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME kafka.differential
           COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/differential_test.py"
                   "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}" "${PROJECT_SOURCE_DIR}/build/clients/kafka-tools")
  add_test(NAME kafka.beside
    COMMAND Python3::Interpreter -B -m unittest beside_kafka_test WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
  set_tests_properties(kafka.beside PROPERTIES LABELS sim ENVIRONMENT FAULTLINE=$<TARGET_FILE:faultline>)
  # Its tests with Apache Kafka are part of the turn beside-kafka of CI.
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME kafka.real_brokers
             COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/real_brokers_test.py" $<TARGET_FILE:faultline> Commands)
    add_test(NAME kafka.episodes COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/episodes_test.py" $<TARGET_FILE:faultline> Quick)
    set_tests_properties(kafka.real_brokers kafka.episodes PROPERTIES LABELS sim)
    add_test(NAME kafka.fingerprint COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/fingerprint_test.py" $<TARGET_FILE:faultline>)
    set_tests_properties(kafka.fingerprint PROPERTIES LABELS sim SKIP_RETURN_CODE 77)
    # The turn known-bugs of CI installs the two releases that these tickets need.
    add_test(NAME kafka.known_bugs
             COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/known_bugs_test.py" $<TARGET_FILE:faultline> 18991 19221 19690 19862)
    add_test(NAME kafka.findings COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/findings_test.py" $<TARGET_FILE:faultline>)
    add_test(NAME kafka.limits COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/limits_test.py" $<TARGET_FILE:faultline>)
    set_tests_properties(kafka.known_bugs kafka.findings kafka.limits PROPERTIES LABELS other-registries SKIP_RETURN_CODE 77 TIMEOUT 900)
  endif()
  # Runs the plans for a layout with kafka-reassign-partitions.
  add_test(NAME kafka.reassign
           COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/reassign_test.py" $<TARGET_FILE:faultline>
                   "${PROJECT_SOURCE_DIR}/build/clients/kafka-tools")
  # Runs Kafka's tools against a cluster of ours.
  add_test(NAME kafka.admin
           COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/admin_test.py" $<TARGET_FILE:faultline-broker>
                   "${PROJECT_SOURCE_DIR}/build/clients/kafka-tools")
  # The jars are downloaded by `./dev clients`, which runs these tests.
  set_tests_properties(kafka.differential kafka.reassign kafka.admin PROPERTIES
    LABELS "kafka;clients;other-registries" SKIP_RETURN_CODE 77 TIMEOUT 900)
endif()
