// SPDX-License-Identifier: Apache-2.0
// Names, labels and types are those that jmx_exporter makes of Kafka's MBeans with Strimzi's
// kafka-metrics.yaml. As there, some metrics have one value for each topic, and one without a label
// for all of them.
#include <algorithm>
#include <string>

#include "broker/log/log_directories.h"
#include "broker/server/cluster_node.h"
#include "broker/server/metrics/broker_metrics.h"
#include "broker/server/metrics/request_times.h"

namespace faultline::server {
namespace {

using replication::TopicTraffic;
using PartitionList = std::vector<const Partition*>;

int64_t replica_count(const Partition& partition) {
  return partition.leads ? static_cast<int64_t>(partition.leader.followers.size()) + 1 : 0;
}
int64_t isr_size(const Partition& partition) {
  return partition.leads ? static_cast<int64_t>(partition.leader.isr.size()) : 0;
}
bool is_under_replicated(const Partition& partition) {
  return isr_size(partition) < replica_count(partition);
}
bool is_under_min_isr(const Partition& partition) {
  return partition.leads && partition.leader.is_under_min_isr();
}
bool is_at_min_isr(const Partition& partition) {
  return partition.leads && isr_size(partition) == partition.leader.min_isr;
}

struct PartitionGauge {
  std::string_view name;
  std::string_view help;
  double (*read)(const Partition& partition);
};

// As in Kafka, a follower reports 0 for what only the leader knows.
constexpr PartitionGauge kPartitionGauges[] = {
    {"kafka_log_log_size", "Size of the replica in bytes.",
     [](const Partition& each) { return as_value(each.log->size_bytes()); }},
    {"kafka_log_log_logstartoffset", "First offset of the replica.",
     [](const Partition& each) { return as_value(each.log->log_start_offset()); }},
    {"kafka_log_log_logendoffset", "Next offset of the replica.",
     [](const Partition& each) { return as_value(each.log->log_end_offset()); }},
    {"kafka_log_log_numlogsegments", "Segments of the replica.",
     [](const Partition& each) { return as_value(each.log->segment_count()); }},
    {"kafka_cluster_partition_replicascount", "Replicas, reported by the leader.",
     [](const Partition& each) { return as_value(replica_count(each)); }},
    {"kafka_cluster_partition_insyncreplicascount", "In-sync replicas, reported by the leader.",
     [](const Partition& each) { return as_value(isr_size(each)); }},
    {"kafka_cluster_partition_underreplicated", "1 if a replica is not in sync.",
     [](const Partition& each) { return as_value(is_under_replicated(each)); }},
    {"kafka_cluster_partition_underminisr", "1 if the ISR is smaller than min.insync.replicas.",
     [](const Partition& each) { return as_value(is_under_min_isr(each)); }},
    {"kafka_cluster_partition_atminisr", "1 if the ISR is as small as min.insync.replicas.",
     [](const Partition& each) { return as_value(is_at_min_isr(each)); }},
    {"kafka_cluster_partition_laststableoffsetlag",
     "Committed records that an open transaction hides from read_committed consumers.",
     [](const Partition& each) {
       return as_value(each.log->high_watermark() - each.log->last_stable_offset());
     }},
};

void write_partitions(const PartitionList& partitions, MetricSink& sink) {
  for (const PartitionGauge& gauge : kPartitionGauges) {
    sink.begin(gauge.name, kGauge, gauge.help);
    for (const Partition* partition : partitions)
      sink.add(
          {{"topic", partition->id.topic}, {"partition", std::to_string(partition->id.partition)}},
          gauge.read(*partition));
  }
}

void write_replica_manager(const BrokerContext& broker, const PartitionList& partitions,
                           MetricSink& sink) {
  const auto add = [&](std::string_view name, std::string_view help, auto matches) {
    sink.add_one(name, kGauge, help, as_value(std::ranges::count_if(partitions, matches)));
  };
  add("kafka_server_replicamanager_partitioncount", "Replicas on this broker.",
      [](const Partition*) { return true; });
  add("kafka_server_replicamanager_leadercount", "Partitions that this broker leads.",
      [](const Partition* each) { return each->leads; });
  add("kafka_server_replicamanager_underreplicatedpartitions",
      "Partitions that this broker leads and that lack an in-sync replica.",
      [](const Partition* each) { return is_under_replicated(*each); });
  add("kafka_server_replicamanager_underminisrpartitioncount",
      "Partitions that this broker leads with fewer in-sync replicas than min.insync.replicas.",
      [](const Partition* each) { return is_under_min_isr(*each); });
  add("kafka_server_replicamanager_atminisrpartitioncount",
      "Partitions that this broker leads with exactly min.insync.replicas in-sync replicas.",
      [](const Partition* each) { return is_at_min_isr(*each); });
  const auto& changes = broker.replicas.isr_changes();
  sink.add_one("kafka_server_replicamanager_isrshrinks_total", kCounter,
               "ISRs from which this broker, as leader, has removed replicas.",
               as_value(changes.shrunk));
  sink.add_one("kafka_server_replicamanager_isrexpands_total", kCounter,
               "ISRs to which this broker, as leader, has added replicas.",
               as_value(changes.expanded));
  Offset lag = 0;
  for (const Partition* each : partitions)
    if (!each->leads)
      lag = std::max(lag, each->follower.leaders_watermark - each->log->log_end_offset());
  sink.begin("kafka_server_replicafetchermanager_maxlag", kGauge,
             "Committed records that the slowest replica on this broker lacks.");
  sink.add({{"clientId", "Replica"}}, as_value(lag));
}

struct TrafficCounter {
  std::string_view name;
  std::string_view help;
  int64_t TopicTraffic::* count;
  bool is_by_topic = true;
};

constexpr TrafficCounter kTrafficCounters[] = {
    {"kafka_server_brokertopicmetrics_messagesin_total", "Records from producers.",
     &TopicTraffic::records_in},
    {"kafka_server_brokertopicmetrics_bytesin_total", "Bytes from producers.",
     &TopicTraffic::bytes_in},
    {"kafka_server_brokertopicmetrics_bytesout_total", "Bytes to consumers.",
     &TopicTraffic::bytes_out},
    {"kafka_server_brokertopicmetrics_totalproducerequests_total",
     "Produce requests, counted for each partition.", &TopicTraffic::produce_requests},
    {"kafka_server_brokertopicmetrics_failedproducerequests_total",
     "Produce requests that failed unexpectedly.", &TopicTraffic::failed_produce_requests},
    {"kafka_server_brokertopicmetrics_totalfetchrequests_total",
     "Fetch requests, counted for each read of a partition.", &TopicTraffic::fetch_requests},
    {"kafka_server_brokertopicmetrics_failedfetchrequests_total",
     "Fetch requests that failed unexpectedly.", &TopicTraffic::failed_fetch_requests},
    {"kafka_server_brokertopicmetrics_replicationbytesin_total", "Bytes fetched from leaders.",
     &TopicTraffic::copied_bytes_in, false},
    {"kafka_server_brokertopicmetrics_replicationbytesout_total", "Bytes sent to followers.",
     &TopicTraffic::copied_bytes_out, false},
};

void write_traffic(const replication::Traffic& traffic, MetricSink& sink) {
  const TopicTraffic total = traffic.total();
  for (const TrafficCounter& counter : kTrafficCounters) {
    sink.begin(counter.name, kCounter, counter.help);
    sink.add({}, as_value(total.*counter.count));
    if (!counter.is_by_topic) continue;
    for (const auto& [topic, of_topic] : traffic.topics())
      sink.add({{"topic", topic}}, as_value(of_topic.*counter.count));
  }
}

void write_requests(const BrokerContext& broker, MetricSink& sink) {
  struct Quantile {
    std::string_view label;
    double share;
  };
  constexpr Quantile kQuantiles[] = {{"0.50", 0.5},  {"0.75", 0.75}, {"0.95", 0.95},
                                     {"0.98", 0.98}, {"0.99", 0.99}, {"0.999", 0.999}};
  const auto& by_api = broker.request_times.by_api();
  sink.begin("kafka_network_requestmetrics_requests_total", kCounter, "Answered requests.");
  for (const auto& [api, times] : by_api)
    for (const auto& [version, count] : times.by_version)
      sink.add({{"request", api}, {"version", std::to_string(version)}}, as_value(count));
  sink.begin("kafka_network_requestmetrics_totaltimems", kGauge,
             "Milliseconds from a request to its response, over the last five minutes.");
  for (const auto& [api, times] : by_api) {
    for (const Quantile& quantile : kQuantiles) {
      const double value = times.durations.quantile_ms(broker.env.clock.now(), quantile.share);
      if (value >= 0) sink.add({{"request", api}, {"quantile", quantile.label}}, value);
    }
  }
  sink.begin("kafka_network_requestmetrics_totaltimems_count_total", kCounter,
             "Requests whose time was measured.");
  for (const auto& [api, times] : by_api) sink.add({{"request", api}}, as_value(times.count));
}

std::string_view raft_state(const quorum::MetadataQuorum& quorum) {
  if (!quorum.voters().contains(quorum.node_id())) return "observer";
  constexpr std::string_view kStates[] = {"unattached", "prospective", "candidate",
                                          "follower",   "leader",      "resigned"};
  return kStates[static_cast<size_t>(quorum.role())];
}

void write_quorum(const quorum::MetadataQuorum& quorum, MetricSink& sink) {
  sink.begin("kafka_server_raftmetrics_current_state", MetricType::kUntyped,
             "1 for the role of this node in the metadata quorum.");
  sink.add({{"current_state", raft_state(quorum)}}, 1);
  sink.add_one("kafka_server_raftmetrics_current_leader", kGauge,
               "Node id of the active controller, or -1.", as_value(quorum.leader()));
  sink.add_one("kafka_server_raftmetrics_current_vote", kGauge,
               "Node id for which this node voted in the present epoch, or -1.",
               as_value(quorum.voted_for()));
  sink.add_one("kafka_server_raftmetrics_current_epoch", kGauge, "Epoch of the metadata quorum.",
               as_value(quorum.epoch()));
  sink.add_one("kafka_server_raftmetrics_high_watermark", kGauge,
               "End of the committed metadata records.", as_value(quorum.high_watermark()));
  sink.add_one("kafka_server_raftmetrics_log_end_offset", kGauge, "End of the metadata log.",
               as_value(quorum.next_offset()));
}

// Every controller reports these, active or not.
void write_controller(const quorum::MetadataQuorum& quorum, MetricSink& sink) {
  const metadata::MetadataImage& image = quorum.image();
  int64_t partitions = 0;
  int64_t offline = 0;
  int64_t led_by_others = 0;
  for (const auto& [name, topic] : image.topics) {
    for (const auto& [index, partition] : topic.partitions) {
      ++partitions;
      offline += partition.leader < 0;
      led_by_others += partition.replicas.empty() || partition.leader != partition.replicas[0];
    }
  }
  const int64_t fenced = std::ranges::count_if(
      image.brokers, [](const auto& broker) { return broker.second.is_fenced; });
  const auto add = [&sink](std::string_view name, std::string_view help, int64_t value) {
    sink.add_one(name, kGauge, help, as_value(value));
  };
  add("kafka_controller_kafkacontroller_activecontrollercount",
      "1 if this node is the active controller.", quorum.is_active());
  add("kafka_controller_kafkacontroller_activebrokercount", "Registered brokers that are alive.",
      static_cast<int64_t>(image.brokers.size()) - fenced);
  add("kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are fenced.",
      fenced);
  add("kafka_controller_kafkacontroller_globaltopiccount", "Topics.",
      static_cast<int64_t>(image.topics.size()));
  add("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions.", partitions);
  add("kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.",
      offline);
  add("kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
      "Partitions that their preferred replica does not lead.", led_by_others);
  sink.add_one("kafka_controller_controllerstats_uncleanleaderelections_total", kCounter,
               "Elections of leaders that may lack committed records.",
               as_value(quorum.unclean_elections()));
}

}  // namespace

void write_node_metrics(const BrokerContext& broker, const ConnectionCounts& connections,
                        MetricSink& sink) {
  const quorum::MetadataQuorum& quorum = broker.cluster.metadata;
  write_requests(broker, sink);
  write_quorum(quorum, sink);
  if (quorum.voters().contains(quorum.node_id())) write_controller(quorum, sink);
  if (!broker.config.is_broker()) return;
  sink.add_one("kafka_server_kafkaserver_brokerstate", kGauge, "3: running, 7: shutting down.",
               broker.is_stopping ? 7 : 3);
  const int64_t offline =
      std::ranges::count(broker.logs.all(), false, &log::LogDirectory::is_online);
  sink.add_one("kafka_log_logmanager_offlinelogdirectorycount", kGauge,
               "Log directories that have failed.",
               as_value(std::max<int64_t>(offline, broker.health.has_failed())));
  sink.begin("kafka_server_socket_server_metrics_connection_count", kGauge,
             "Connections of clients.");
  for (const auto& [listener, count] : connections)
    sink.add({{"listener", listener}, {"networkProcessor", "0"}}, as_value(count));
  const PartitionList partitions = broker.replicas.all();
  write_replica_manager(broker, partitions, sink);
  write_traffic(broker.replicas.traffic(), sink);
  write_partitions(partitions, sink);
}

}  // namespace faultline::server
