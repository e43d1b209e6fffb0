# SPDX-License-Identifier: Apache-2.0
# The viewer in real browsers, and its bundle compared with its source. Skipped, with a message, if
# Node or the browser is missing.
foreach(test bundle colours page_layout page_project release)
  faultline_script_test(browser.${test} run.py ${test}.test.mjs ${faultline} LABELS browser TIMEOUT 300)
endforeach()
foreach(test page planner playground playground_groups playground_questions playground_tabs playground_tour)
  set(alone LABELS browser TIMEOUT 300 PROPERTIES RUN_SERIAL ON)
  faultline_script_test(browser.${test} run.py ${test}.test.mjs ${faultline} ${alone})
  faultline_script_test(browser.${test}_in_firefox run.py ${test}.test.mjs ${faultline} firefox ${alone})
endforeach()
