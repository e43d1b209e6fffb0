# SPDX-License-Identifier: Apache-2.0
# The playground's page has no OpenSSL.
if(FAULTLINE_WASM)
  set(tls no_tls.cc)
  set(tls_library)
else()
  set(tls run_tls.cc)
  set(tls_library faultline_tls)
endif()
faultline_library(
  faultline_scenarios COLD
  SRCS admin_program.cc aimed_faults.cc application_ends.cc applications.cc audit_program.cc bounds.cc broker_program.cc budget.cc build_clients.cc build_world.cc derive_plan.cc draw_cluster.cc draw_workload.cc expected_topics.cc join_races.cc judge.cc site_events.cc sites_setup.cc knobs.cc processor_program.cc
       producer_program.cc program_places.cc quorum_facts.cc
       reader_programs.cc request_errors.cc run_security.cc script_program.cc share_program.cc
       server_properties.cc session.cc simulation.cc stream_checks.cc stream_program.cc stream_reader.cc stream_topics.cc topic_operations.cc branch.cc users_program.cc window_counts.cc ${tls} queue_accounts.cc
       stalls.cc lasting_causes.cc limits.cc draw_episodes.cc draw_errors.cc draw_search.cc episode_traits.cc episode_checks.cc episodes.cc java_exceptions.cc monitor_program.cc
  HDRS aimed_faults.h application_ends.h applications.h bounds.h broker_program.h budget.h build_clients.h build_world.h client_programs.h derive_plan.h draw_cluster.h draw_workload.h expected_topics.h join_races.h judge.h site_events.h sites_setup.h knobs.h phases.h queue_accounts.h program_places.h quorum_facts.h request_errors.h run_security.h run_tls.h server_properties.h session.h simulation.h stream_checks.h stream_topics.h topic_operations.h branch.h users.h
       draw_episodes.h draw_errors.h draw_search.h episode_traits.h episode_checks.h episodes.h java_exceptions.h monitor_program.h lasting_causes.h limits.h stalls.h window_counts.h working_time.h
  DEPS faultline_scenario_schema faultline_world faultline_check faultline_remedies faultline_sites faultline_trace faultline_server
       faultline_client faultline_streams ${tls_library})
