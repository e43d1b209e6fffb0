# SPDX-License-Identifier: Apache-2.0
# Reads layouts from running clusters and from scenarios, and turns a running cluster into a scenario.
faultline_library(
  faultline_layout_sources POSIX
  UNOPTIMIZED planned_scenario.cc read_scenario.cc to_deployment.cc
  HDRS live.h live_details.h live_nodes.h planned_scenario.h read_scenario.h to_deployment.h write_scenario.h
  DEPS faultline_base faultline_client faultline_deployment faultline_layout faultline_layout_read faultline_scenarios
  NATIVE_UNOPTIMIZED live.cc live_details.cc live_nodes.cc write_scenario.cc
  NATIVE_DEPS faultline_runtime)
