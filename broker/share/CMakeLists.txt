faultline_library(
  faultline_share_core
  SRCS core/record_states.cc
  HDRS core/failing_records.h core/missing_records.h core/record_states.h core/share_rules.h
  DEPS faultline_base faultline_wire)
faultline_library(
  faultline_share COLD
  SRCS share_coordinator.cc share_state.cc
  HDRS share_coordinator.h share_state.h
  DEPS faultline_share_core faultline_coordinator faultline_env faultline_log)
