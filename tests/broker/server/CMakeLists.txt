faultline_test(
  server_test
  SRCS listeners_test.cc alter_configs_test.cc background_test.cc boot_test.cc
       cluster_facts_test.cc cluster_fixture.cc cluster_test.cc controller_test.cc describe_test.cc forwarding_test.cc
       failure_test.cc nearest_replica_test.cc server_fixture.cc fetch_sessions_test.cc fetch_test.cc
       golden_sweep_test.cc groups_test.cc malformed_test.cc partitions_test.cc produce_fetch_test.cc produced_batch_test.cc
       protocol_test.cc released_directories_test.cc remade_topics_test.cc share_groups_test.cc kafka_directory_test.cc
       topics_test.cc transactions_test.cc consumer_groups_test.cc quotas_test.cc ../../support/memory_network.cc
  DEPS faultline_server faultline_client faultline_memory_disk message_samples
  LABELS unit)
faultline_test(
  server_security_test
  SRCS secure_cluster_test.cc cluster_fixture.cc server_fixture.cc ../../support/memory_network.cc
  APART access_test.cc logins_test.cc
  DEPS faultline_server faultline_memory_disk message_samples
  LABELS unit)
faultline_test(
  cluster_changes_test
  SRCS cluster_changes_test.cc cluster_roles_test.cc released_cluster_test.cc cluster_fixture.cc cluster_outages_test.cc server_fixture.cc ../../support/memory_network.cc
  DEPS faultline_server faultline_client faultline_memory_disk message_samples
  LABELS unit property)
faultline_test(
  several_disks_test
  SRCS several_disks_test.cc cluster_fixture.cc server_fixture.cc ../../support/memory_network.cc
  DEPS faultline_server faultline_memory_disk message_samples
  LABELS unit)
faultline_test(
  scripted_errors_test
  SRCS scripted_errors_test.cc server_fixture.cc ../../support/memory_network.cc
  APART scripted_pairs_test.cc
  DEPS faultline_server faultline_memory_disk message_samples
  LABELS unit)
faultline_test(
  server_metrics_test
  SRCS metrics_test.cc cluster_fixture.cc server_fixture.cc ../../support/memory_network.cc
  DEPS faultline_server faultline_memory_disk message_samples
  LABELS unit)
