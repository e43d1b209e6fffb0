// SPDX-License-Identifier: Apache-2.0
// UpdateFeatures (57), sent by kafka-features.
#include "broker/controller/core/update_features.h"

#include <algorithm>

#include "broker/server/cluster_node.h"
#include "broker/server/handlers/admin.h"
#include "broker/server/handlers/decide.h"
#include "broker/wire/messages/api_versions.h"

namespace faultline::server {
namespace {

using wire::UpdateFeaturesRequest;
using wire::UpdateFeaturesResponse;

bool raises_raft_version(const UpdateFeaturesRequest& request) {
  return !request.validate_only &&
         std::ranges::any_of(
             request.feature_updates, [](const UpdateFeaturesRequest::FeatureUpdate& update) {
               return update.feature == controller::kRaftVersion && update.max_version_level > 0;
             });
}

bool raises_metadata_version(const UpdateFeaturesRequest& request,
                             const metadata::MetadataImage& image) {
  return std::ranges::any_of(request.feature_updates, [&image](const auto& update) {
    const auto present = image.features.find(update.feature);
    return update.feature == controller::kMetadataVersionName && present != image.features.end() &&
           update.max_version_level > present->second;
  });
}

// Adds the levels of the other voters. Kafka's controllers register theirs in the metadata log.
Task<void> ask_voters(BrokerContext* broker, controller::ControllerLevels* levels) {
  rpc::ConnectionOptions options;
  options.client_id = "controller-" + std::to_string(broker->config.node_id);
  options.request_timeout = seconds(2);
  options.security = broker->cluster.metadata.security();
  wire::ApiVersionsRequest request;
  request.client_software_name = "faultline";
  request.client_software_version = "1";
  const quorum::VoterSet voters = broker->cluster.metadata.voters();
  for (const auto& [id, voter] : voters) {
    if (id == broker->config.node_id) continue;
    rpc::Peer peer(broker->env, options, voter.endpoint);
    const Result<wire::ApiVersionsResponse> response = co_await peer.call(request);
    if (!response) {
      (*levels)[id] = std::nullopt;
      co_return;
    }
    for (const auto& feature : response->supported_features)
      if (feature.name == controller::kMetadataVersionName) (*levels)[id] = feature.max_version;
  }
}

}  // namespace

Task<UpdateFeaturesResponse> handle_update_features(BrokerContext& broker, RequestInfo,
                                                    UpdateFeaturesRequest request) {
  controller::ControllerLevels levels;
  levels[broker.config.node_id] = broker.config.metadata_version_max;
  if (broker.cluster.metadata.is_active() &&
      raises_metadata_version(request, broker.metadata.image()))
    co_await ask_voters(&broker, &levels);
  const bool names_voters = broker.cluster.metadata.are_voters_in_log();
  const int32_t min_isr = broker_settings(broker.config.configs).in_sync_replicas_min;
  auto decide = [&](const metadata::MetadataImage& image) {
    return controller::decide_update_features(request, image, names_voters ? 1 : 0, min_isr,
                                              levels);
  };
  const auto response = co_await answer_decided<UpdateFeaturesResponse>(broker, std::move(decide));
  const bool is_raised =
      response.error_code == wire::KafkaError::kNone && raises_raft_version(request);
  if (!is_raised) co_return response;
  const Result<void> named = co_await broker.cluster.metadata.name_voters_in_log();
  if (!named) co_return refusal_of<UpdateFeaturesResponse>(broker, named.error());
  co_return response;
}

}  // namespace faultline::server
