# SPDX-License-Identifier: Apache-2.0
faultline_test(
  calibrate_test
  SRCS fit_test.cc profile_test.cc
  DEPS faultline_calibrate
  LABELS unit sim)
# Tests the command against a broker on a real port.
faultline_script_test(calibrate.command calibrate_test.py ${faultline} ${broker} LABELS clients TIMEOUT 300
  PROPERTIES SKIP_REGULAR_EXPRESSION "too busy to be measured")
