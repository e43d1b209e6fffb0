// SPDX-License-Identifier: Apache-2.0
// The table of the controller's APIs.
#include "broker/server/controller_apis.h"

#include "broker/controller/core/update_features.h"
#include "broker/metadata/releases.h"
#include "broker/server/cluster_node.h"
#include "broker/server/handlers/admin.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/serve.h"

namespace faultline::server {
namespace {

// A message between nodes, which the quorum or the active controller answers.
template <class Request>
Task<typename Request::Response> ask_quorum(BrokerContext& broker, RequestInfo, Request request) {
  typename Request::Response response = co_await broker.cluster.metadata.handle(std::move(request));
  co_return response;
}

template <class Request>
Task<typename Request::Response> ask_controller(BrokerContext& broker, RequestInfo,
                                                Request request) {
  typename Request::Response response =
      co_await broker.cluster.controller.handle(std::move(request));
  co_return response;
}

bool is_of_login(const ServedApi& served) {
  return served.api->key == wire::ApiKey::kSaslHandshake ||
         served.api->key == wire::ApiKey::kSaslAuthenticate;
}

Task<wire::ApiVersionsResponse> list_apis(BrokerContext& broker, RequestInfo info,
                                          wire::ApiVersionsRequest) {
  wire::ApiVersionsResponse response;
  const bool has_logins = broker.config.nodes.login.has_value();
  for (const ServedApi& served : controller_apis())
    if (has_logins || !is_of_login(served))
      response.api_keys.push_back(
          {static_cast<int16_t>(served.api->key), served.advertised_min, served.version_max()});
  // The active controller asks for this before an upgrade. Connections are opened with version 3.
  if (info.version > 3)
    response.supported_features.push_back({std::string(controller::kMetadataVersionName),
                                           metadata::kMetadataVersionMin,
                                           broker.config.metadata_version_max});
  co_return response;
}

constexpr auto kControllerApis = std::to_array<ServedApi>({
    row<wire::FetchRequest, &ask_quorum<wire::FetchRequest>>(),
    row<wire::ApiVersionsRequest, &list_apis>(),
    row<wire::SaslHandshakeRequest, &handle_sasl_handshake>(),
    row<wire::CreateTopicsRequest, &handle_create_topics>(),
    row<wire::DeleteTopicsRequest, &handle_delete_topics>(),
    row<wire::CreateAclsRequest, &handle_create_acls>(),
    row<wire::DeleteAclsRequest, &handle_delete_acls>(),
    row<wire::AlterConfigsRequest, &handle_alter_configs>(),
    row<wire::CreatePartitionsRequest, &handle_create_partitions>(),
    row<wire::ElectLeadersRequest, &handle_elect_leaders>(),
    row<wire::IncrementalAlterConfigsRequest, &handle_incremental_alter_configs>(),
    row<wire::AlterPartitionReassignmentsRequest, &handle_alter_partition_reassignments>(),
    row<wire::ListPartitionReassignmentsRequest, &handle_list_partition_reassignments>(),
    row<wire::AlterClientQuotasRequest, &handle_alter_client_quotas>(),
    row<wire::AlterUserScramCredentialsRequest, &handle_alter_user_scram_credentials>(),
    row<wire::SaslAuthenticateRequest, &handle_sasl_authenticate>(),
    row<wire::VoteRequest, &ask_quorum<wire::VoteRequest>>(),
    row<wire::BeginQuorumEpochRequest, &ask_quorum<wire::BeginQuorumEpochRequest>>(),
    row<wire::EndQuorumEpochRequest, &ask_quorum<wire::EndQuorumEpochRequest>>(),
    row<wire::DescribeQuorumRequest, &handle_describe_quorum>(),
    row<wire::AlterPartitionRequest, &ask_controller<wire::AlterPartitionRequest>>(),
    row<wire::UpdateFeaturesRequest, &handle_update_features>(),
    row<wire::FetchSnapshotRequest, &ask_quorum<wire::FetchSnapshotRequest>>(),
    row<wire::DescribeClusterRequest, &handle_describe_cluster>(),
    row<wire::BrokerRegistrationRequest, &ask_controller<wire::BrokerRegistrationRequest>>(),
    row<wire::BrokerHeartbeatRequest, &ask_controller<wire::BrokerHeartbeatRequest>>(),
    row<wire::UnregisterBrokerRequest, &handle_unregister_broker>(),
    row<wire::AllocateProducerIdsRequest, &ask_controller<wire::AllocateProducerIdsRequest>>(),
    row<wire::AssignReplicasToDirsRequest, &ask_controller<wire::AssignReplicasToDirsRequest>>(),
    row<wire::AddRaftVoterRequest, &handle_add_raft_voter>(),
    row<wire::RemoveRaftVoterRequest, &handle_remove_raft_voter>(),
    row<wire::UpdateRaftVoterRequest, &ask_quorum<wire::UpdateRaftVoterRequest>>(),
});

}  // namespace

std::span<const ServedApi> controller_apis() { return kControllerApis; }

const ServedApi* find_controller_api(int16_t key) {
  for (const ServedApi& served : kControllerApis)
    if (static_cast<int16_t>(served.api->key) == key) return &served;
  return nullptr;
}

}  // namespace faultline::server
