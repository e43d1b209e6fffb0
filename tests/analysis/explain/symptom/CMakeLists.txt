# SPDX-License-Identifier: Apache-2.0
faultline_test(symptom_test SRCS symptom_test.cc DEPS faultline_symptom faultline_shrink LABELS unit sim)
