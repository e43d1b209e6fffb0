# SPDX-License-Identifier: Apache-2.0
if(NOT FAULTLINE_TESTS)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)

function(faultline_golden_test name script)
  add_test(NAME golden.${name} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN})
  set_tests_properties(golden.${name} PROPERTIES LABELS golden)
endfunction()

faultline_golden_test(manual manual_test.py)
faultline_golden_test(readme readme_test.py $<TARGET_FILE:faultline>)
faultline_golden_test(readme_commands readme_commands_test.py $<TARGET_FILE:faultline>)

# Each page is a test of its own, so that the quick check runs only those that have changed.
set(docs "${PROJECT_SOURCE_DIR}/docs")
set(check manual.py $<TARGET_FILE:faultline> --check)
set(reference "${docs}/commands.md" "${docs}/scenario-keys.md" "${docs}/words.md")
faultline_golden_test(reference ${check} ${reference})
file(GLOB pages CONFIGURE_DEPENDS "${docs}/*.md")
list(REMOVE_ITEM pages ${reference} "${docs}/README.md")
foreach(page IN LISTS pages ITEMS "${PROJECT_SOURCE_DIR}/README.md" "${docs}/images/three-brokers.svg" "${docs}/images/charts.svg")
  cmake_path(GET page STEM LAST_ONLY name)
  faultline_golden_test(page.${name} ${check} "${page}")
endforeach()
