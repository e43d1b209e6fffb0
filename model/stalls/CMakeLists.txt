# SPDX-License-Identifier: Apache-2.0
faultline_library(
  faultline_stalls
  SRCS backlogs.cc silences.cc client_causes.cc cluster_causes.cc stall.cc stall_finder.cc timeline.cc
  HDRS client_causes.h cluster_causes.h setup.h stall.h stall_finder.h timeline.h
  DEPS faultline_harm faultline_state)
