# SPDX-License-Identifier: Apache-2.0
faultline_test(
  why_test
  SRCS culprit_test.cc difference_test.cc explain_test.cc requests_test.cc words_test.cc
  DEPS faultline_culprit faultline_why
  LABELS unit sim)
