faultline_test(
  check_test
  SRCS account_test.cc alike_records_test.cc clean_test.cc client_history_test.cc compaction_test.cc containers_test.cc corrupted_run_test.cc corrupted_test.cc
       event_bus_test.cc groups_test.cc internal_losses_test.cc ledger_test.cc replicas_test.cc shares_test.cc reports_test.cc rules_test.cc service_test.cc
       steps_test.cc time_and_space_test.cc transactions_test.cc
  APART exemptions_test.cc
  DEPS faultline_check
  LABELS unit)
