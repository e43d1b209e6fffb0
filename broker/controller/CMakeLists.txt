faultline_library(
  faultline_controller_core COLD
  SRCS core/alter_partition.cc core/broker_lifecycle.cc core/cluster_view.cc core/elect_leaders.cc
       core/leader_balance.cc core/partition_change.cc core/reassignment.cc core/replica_directories.cc core/update_features.cc
  HDRS core/alter_partition.h core/broker_lifecycle.h core/cluster_view.h core/controller_rules.h
       core/elect_leaders.h core/leader_balance.h core/partition_change.h core/reassignment.h
       core/replica_directories.h core/update_features.h
  DEPS faultline_base faultline_wire faultline_metadata)
faultline_library(
  faultline_controller COLD
  SRCS active_controller.cc
  HDRS active_controller.h
  DEPS faultline_controller_core faultline_env faultline_quorum)
