faultline_library(
  faultline_streams_core COLD
  SRCS core/answer.cc core/fields.cc core/restoring.cc core/state.cc core/steps.cc core/task.cc core/topology.cc core/trial.cc core/windows.cc
  HDRS core/answer.h core/fields.h core/record.h core/restoring.h core/state.h core/steps.h core/stream_rules.h core/task.h
       core/topology.h core/trial.h core/windows.h
  DEPS faultline_base)
faultline_library(
  faultline_streams COLD
  SRCS instance.cc own_topics.cc purge.cc state_keeper.cc
  HDRS instance.h own_topics.h purge.h state_keeper.h
  DEPS faultline_streams_core faultline_client faultline_log)
