# SPDX-License-Identifier: Apache-2.0
# The fixes that still have only seeds as their test. A seed also passes when it no longer reaches its bug, so this list may only
# shrink: replace an entry by a test with a patch in tests/mutants/fixes.
function(faultline_kept_seeds scenario)
  foreach(seed IN LISTS ARGN)
    faultline_script_test(seeds.${scenario}.${seed} "${CMAKE_COMMAND}" -E env ${faultline}  # ctest lists no command whose program is not built
      check "${PROJECT_SOURCE_DIR}/scenarios/${scenario}.json" --seeds ${seed} --set faults.random.extremes=false LABELS repetitions)
  endforeach()
endfunction()

# be144b5e, 189d64f2: a follower opens a new fetch session after an unused response. Without the fix, this seed fails in 0.5.1.
faultline_kept_seeds(unusual-settings 14400174)
# f1493d42: a waiting ShareFetch ignores the states of an earlier leader epoch. Without the fix, this seed passes in 0.5.1.
faultline_kept_seeds(queue-storm 14100056)

# The following seeds have not been run without their fixes.
# 3cdbdc45: the budget of faults counts a broker that has exited because of its disk.
faultline_kept_seeds(cluster-swarm 200012 200448 200536 200671 200837)
# 32e1e169: producers get five minutes to send their backlog.
faultline_kept_seeds(cluster-swarm 201162)
# c6f02ecb: false alarms after a clean start, and about the acks of a leader that an unclean election has replaced.
faultline_kept_seeds(cluster-swarm 202720 203346 203803 203807 204407)
# 7db30fca: a broker stops although it is asked twice.
faultline_kept_seeds(cluster-swarm 208953)
# 0cc338e9: false alarms about groups whose coordinator changes.
faultline_kept_seeds(exactly-once 1018 1024)
# a90a5895, fe897f37: false alarms about moved and compacted logs, lost disks, seeks, reused generations and late heartbeats.
faultline_kept_seeds(busy-administrator 29 39 44 106 154 613 625 711 752 823 930 940 1358 1444 1676 3291 5193)
faultline_kept_seeds(controller-storm 59)
faultline_kept_seeds(restless-groups 310 429)
faultline_kept_seeds(disk-storm 1 2 5 52 208)
