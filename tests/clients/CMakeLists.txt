# SPDX-License-Identifier: Apache-2.0
# Stock clients against the real broker. `./dev clients` makes build/clients; a client that is not there is skipped.

# NAME ENVIRONMENT SCRIPT: see run.py. What is neither Debian's nor PyPI's is left to `./dev clients`.
function(faultline_client_test name environment script)
  set(needs "")
  if(environment STREQUAL "-")
    set(needs kcat)
  elseif(NOT environment STREQUAL "own")
    set(needs clients/${environment})
  endif()
  set(labels clients)
  if(name MATCHES "kafkajs|franz-go|java|dump-log|kafka-tools|kafka-streams|flink|segment-exchange|junit|share|shop|several-disks|security|releases")
    list(APPEND labels other-registries)
  endif()
  faultline_script_test(clients.${name} run.py ${broker} "${clients}" ${environment} ${script} ${ARGN}
    LABELS ${labels} NEEDS ${needs} TIMEOUT 600 PROPERTIES COST 50)  # they wait a lot, so they start early
endfunction()

faultline_client_test(kcat - kcat_test.py)
faultline_client_test(kafka-python newest kafka_python_test.py)
faultline_client_test(kafka-python-2.0.2 kafka-python-2.0.2 kafka_python_test.py)
faultline_client_test(aiokafka newest aiokafka_test.py)
faultline_client_test(confluent-kafka newest confluent_kafka_test.py)
faultline_client_test(kafkajs own kafkajs_test.py)
faultline_client_test(franz-go own franz_go_test.py)
faultline_client_test(java-client own java_client_test.py)

# The tests above are long, so these cases keep each client of Python in the default tests.
set(short "-k;test_by_key;-k;test_headers_and_nulls")
faultline_client_test(kafka-python.short newest "kafka_python_test.py;${short}")
faultline_client_test(kafka-python-2.0.2.short kafka-python-2.0.2 "kafka_python_test.py;${short}")
faultline_client_test(aiokafka.short newest "aiokafka_test.py;${short}")
faultline_client_test(confluent-kafka.short newest "confluent_kafka_test.py;${short}")

# What needs a coordinator, on three brokers.
foreach(client kafkajs franz-go java-client confluent-kafka)
  set(environment own)
  if(client STREQUAL confluent-kafka)
    set(environment newest)
  endif()
  string(REPLACE - _ script ${client})
  faultline_client_test(${client}-on-three ${environment} "${script}_test.py;-k;group;-k;consumer_protocol;-k;transactions"
    PROPERTIES ENVIRONMENT FAULTLINE_CLUSTER=3)
endforeach()

# kill -9 under load.
faultline_client_test(crash-kcat - crash_kcat_test.py)
faultline_client_test(crash-confluent-kafka newest crash_confluent_kafka_test.py)

# Three brokers, each of which dies, stands still or is restarted under load.
faultline_client_test(cluster-faults newest cluster_faults_test.py USES kcat)
faultline_client_test(cluster-groups newest cluster_groups_test.py)
faultline_client_test(nearest-replica newest nearest_replica_test.py)
faultline_client_test(several-disks own several_disks_test.py)
faultline_client_test(cluster-releases newest cluster_releases_test.py)

# Exactly once through kill -9, on one broker and on three.
faultline_client_test(transactions newest transactions_test.py)
faultline_client_test(scripted-errors newest scripted_errors_test.py)
faultline_client_test(junit own junit_test.py)
faultline_client_test(share-groups own share_groups_test.py)
faultline_client_test(share-clients newest share_clients_test.py)
faultline_client_test(shop-in-four-languages own shop_test.py)
faultline_client_test(shop-python-module newest shop_python_test.py)
faultline_client_test(kafka-streams newest kafka_streams_test.py)
faultline_client_test(kafka-streams-answers own streams_answer_test.py)
faultline_client_test(flink-and-spark newest engines_test.py)

# Logins, TLS and ACLs.
faultline_client_test(security newest security_test.py)

# Apache Kafka's own tools, against the broker and on its files.
faultline_client_test(kafka-tools own kafka_tools_test.py)
faultline_client_test(dump-log-segments newest dump_log_segments_test.py)
faultline_client_test(segment-exchange newest segment_exchange_test.py)

# The programs that people write first, beside the answers of Apache Kafka.
faultline_client_test(first-programs newest first_programs_test.py)
faultline_client_test(first-programs-2.0.2 kafka-python-2.0.2 first_programs_test.py)
