# SPDX-License-Identifier: Apache-2.0
# Tests of the Python module. They need the environment that `./dev test` creates, and are skipped without it.
if(NOT FAULTLINE_TESTS)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(name module project wheel laptop deploy)
  add_test(NAME python.${name} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/run.py"
           "${PROJECT_SOURCE_DIR}/build/python" $<TARGET_FILE:faultline> ${name})
endforeach()
set_tests_properties(python.module python.project python.wheel python.laptop python.deploy PROPERTIES LABELS python SKIP_RETURN_CODE 77 TIMEOUT 600)
# It needs a WebAssembly module, which `./dev browser` builds.
set_tests_properties(python.laptop PROPERTIES LABELS "python;browser" TIMEOUT 1200)
