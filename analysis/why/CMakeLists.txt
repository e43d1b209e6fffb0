# SPDX-License-Identifier: Apache-2.0
faultline_library(
  faultline_why
  SRCS chain.cc chain_machines.cc chain_members.cc chain_replicas.cc difference.cc disk_view.cc explain.cc nearest_run.cc recorded_run.cc replica_cause.cc replica_view.cc run_events.cc stall.cc
       why_text.cc words.cc
       culprit/awaited.cc culprit/controllers.cc culprit/coordinators.cc culprit/culprit.cc culprit/decisions.cc culprit/unserved.cc
       culprit/writes.cc
  HDRS chain.h culprit/culprit.h culprit/decisions.h culprit/reader.h culprit/suspects.h
       difference.h disk_view.h explain.h nearest_run.h recorded_run.h replica_cause.h replica_view.h run_events.h stall.h why_text.h words.h
  DEPS faultline_base faultline_env faultline_scenario_schema faultline_scenarios faultline_check
       faultline_outcome faultline_trace faultline_disk faultline_net faultline_server)
if(NOT FAULTLINE_WASM)
  faultline_library(faultline_model_runs SRCS model_run.cc HDRS model_run.h DEPS faultline_shell_text faultline_specs faultline_why)
endif()
