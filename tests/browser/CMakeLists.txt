# SPDX-License-Identifier: Apache-2.0
# The viewer in real browsers, and its bundle compared with its source. Skipped, with a message, if
# Node or the browser is missing.
if(NOT FAULTLINE_TESTS)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(test bundle colours page page_layout page_project planner playground playground_groups playground_story playground_tabs release)
  add_test(NAME browser.${test} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/run.py"
    ${test}.test.mjs $<TARGET_FILE:faultline>)
  set_tests_properties(browser.${test} PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 300)
endforeach()
foreach(test page planner playground playground_groups playground_story playground_tabs)
  add_test(NAME browser.${test}_in_firefox COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/run.py"
    ${test}.test.mjs $<TARGET_FILE:faultline> firefox)
  set_tests_properties(browser.${test}_in_firefox PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 300)
  set_tests_properties(browser.${test} browser.${test}_in_firefox PROPERTIES RUN_SERIAL ON)
endforeach()
