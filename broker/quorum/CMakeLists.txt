faultline_library(
  faultline_quorum_core
  SRCS core/elections.cc core/quorum_core.cc core/replication.cc
  HDRS core/quorum_core.h core/quorum_messages.h core/quorum_rules.h core/quorum_stepper.h
  DEPS faultline_base faultline_epochs faultline_wire)
faultline_library(
  faultline_quorum COLD
  SRCS follower_notes.cc metadata_fold.cc metadata_quorum.cc quorum_peers.cc quorum_requests.cc quorum_snapshots.cc
       quorum_state_file.cc quorum_voters.cc voters.cc
  HDRS connections.h controller_channel.h controller_port.h follower_notes.h metadata_fold.h metadata_quorum.h
       quorum_requests.h quorum_state_file.h voters.h
  DEPS faultline_quorum_core faultline_env faultline_log faultline_metadata faultline_rpc)
