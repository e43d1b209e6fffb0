# SPDX-License-Identifier: Apache-2.0
faultline_test(
  cli_test
  SRCS account_cases_test.cc campaign_text_test.cc check_test.cc commands_test.cc console_test.cc
       kept_files_test.cc layout_test.cc pasted_commands_test.cc report_test.cc reproduce_test.cc runs_test.cc story_test.cc stream_test.cc shrink_test.cc
       why_test.cc
  DEPS faultline_cli
  LABELS unit sim)

faultline_test(verbs_test SRCS branch_test.cc compare_test.cc metrics_test.cc omissions_test.cc passwords_test.cc DEPS faultline_cli LABELS sim)

faultline_test(security_stories_test SRCS security_test.cc DEPS faultline_cli LABELS sim)

# Takes minutes of processor time: one test for each scenario.
faultline_test(scenario_campaigns_test SRCS campaigns_test.cc DEPS faultline_cli LABELS sim)

faultline_test(model_verb_test SRCS models_test.cc DEPS faultline_cli LABELS unit)

if(TARGET faultline_applications)
  faultline_test(real_brokers_test SRCS brokers_test.cc DEPS faultline_cli LABELS sim)
endif()

if(FAULTLINE_TESTS)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME why.since COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/since_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.answers COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/answers_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.stalls COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/stalls_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.harm COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/harm_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.legal_settings COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/legal_settings_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.first_hour COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/first_hour_test.py" $<TARGET_FILE:faultline>)
  add_test(NAME cli.one_cluster COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/one_cluster_test.py" $<TARGET_FILE:faultline> $<TARGET_FILE:faultline-broker>)
  foreach(part Limits Answers Scale Published Templates)
    add_test(NAME cli.traffic.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/traffic_test.py" $<TARGET_FILE:faultline> ${part})
  endforeach()
  foreach(part Plans Copies Files Pages Witness)
    add_test(NAME cli.sizing.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/sizing_test.py" $<TARGET_FILE:faultline> ${part})
    set_tests_properties(cli.sizing.${part} PROPERTIES LABELS sim)
  endforeach()
  foreach(part Pages Files)
    add_test(NAME cli.help.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/help_test.py" $<TARGET_FILE:faultline> $<TARGET_FILE:faultline-broker> ${part})
    set_tests_properties(cli.help.${part} PROPERTIES LABELS sim)
  endforeach()
  foreach(part Sums Table)
    add_test(NAME cli.balance.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/balance_test.py" $<TARGET_FILE:faultline> ${part})
    set_tests_properties(cli.balance.${part} PROPERTIES LABELS sim)
  endforeach()
  foreach(part Everyday Trials Causes)
    add_test(NAME cli.repairs.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/repairs_test.py" $<TARGET_FILE:faultline> ${part})
    set_tests_properties(cli.repairs.${part} PROPERTIES LABELS sim)
  endforeach()
  foreach(part Templates Story)
    add_test(NAME cli.story.${part} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/story_test.py" $<TARGET_FILE:faultline> ${part})
    set_tests_properties(cli.story.${part} PROPERTIES LABELS sim)
  endforeach()
  foreach(size Quick Large)
    add_test(NAME cli.scale.${size} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/scale_test.py" $<TARGET_FILE:faultline> ${size})
  endforeach()
  set_tests_properties(cli.scale.Large PROPERTIES LABELS "clients;other-registries")  # a turn of CI
  set_tests_properties(cli.scale.Quick cli.first_hour cli.stalls cli.harm cli.legal_settings cli.answers cli.one_cluster why.since PROPERTIES LABELS sim)
endif()
