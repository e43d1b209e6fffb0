# SPDX-License-Identifier: Apache-2.0
if(FAULTLINE_TESTS AND NOT FAULTLINE_SANITIZE)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME deploy.image COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/image_test.py"
           $<TARGET_FILE:faultline-broker> ${CMAKE_SYSROOT})
  add_test(NAME deploy.dev COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/dev_test.py")
  add_test(NAME deploy.ci COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/ci_test.py")
  set_tests_properties(deploy.ci deploy.image deploy.dev PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
  if(PROJECT_BINARY_DIR STREQUAL "${PROJECT_SOURCE_DIR}/build/dev")
    add_test(NAME deploy.choose COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/choose_test.py")
  endif()
endif()
