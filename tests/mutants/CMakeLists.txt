# SPDX-License-Identifier: Apache-2.0
# Tests how errors are chosen, planted and judged; `./dev mutants` runs the campaigns.
if(FAULTLINE_TESTS)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  foreach(part mutate everywhere patches unpatched)
    add_test(NAME mutants.${part}
      COMMAND Python3::Interpreter -B -m unittest ${part}_test WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
    set_tests_properties(mutants.${part} PROPERTIES LABELS unit)
  endforeach()
endif()
