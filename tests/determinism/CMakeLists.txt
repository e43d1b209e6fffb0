# SPDX-License-Identifier: Apache-2.0
# `./dev determinism` runs the comparison. These tests check that the comparison can fail, and that
# play_seeds gives the same results as faultline.
faultline_executable(play_seeds SRCS play_seeds.cc DEPS faultline_scenarios)
faultline_optimized_first(play_seeds)
faultline_script_test(determinism.comparison_can_fail unittest compare_test LABELS unit)
faultline_script_test(determinism.player_plays_as_faultline_does player_test.py $<TARGET_FILE:play_seeds> ${faultline}
  LABELS unit PROPERTIES WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
