faultline_library(
  faultline_transactions_core
  SRCS core/lost_transaction.cc core/transaction_core.cc
  HDRS core/lost_transaction.h core/transaction_core.h core/transaction_rules.h core/transaction_state.h
  DEPS faultline_base faultline_wire)
faultline_library(
  faultline_transactions COLD
  SRCS transaction_coordinator.cc transaction_markers.cc transaction_records.cc
  HDRS cluster_port.h transaction_coordinator.h transaction_records.h
  DEPS faultline_transactions_core faultline_coordinator faultline_env faultline_log)
