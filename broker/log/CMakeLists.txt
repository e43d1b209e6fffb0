faultline_library(
  faultline_log
  SRCS
    batch_scanner.cc compaction.cc compaction_filter.cc directory_files.cc dump.cc file_names.cc future_logs.cc known_names.cc log.cc
    log_append.cc log_audit.cc log_cut.cc log_directories.cc log_manager.cc log_read.cc log_recovery.cc log_state.cc
    producer_input.cc producer_snapshot.cc rebuilt_state.cc retention.cc retired_files.cc salvage.cc segment.cc
    segment_indexes.cc segment_list.cc segment_range.cc segment_state.cc whole_file.cc
  HDRS
    batch_scanner.h compaction.h compaction_filter.h directory_files.h dump.h file_names.h future_logs.h held_events.h known_names.h log.h log_config.h
    log_cuts.h log_directories.h log_manager.h log_recovery.h log_state.h log_tracer.h log_types.h producer_input.h producer_snapshot.h
    rebuilt_state.h retention.h retired_files.h salvage.h segment.h segment_indexes.h segment_list.h segment_range.h
    segment_state.h storage_env.h storage_rules.h whole_file.h
  DEPS faultline_base faultline_epochs faultline_history faultline_wire faultline_producer)
