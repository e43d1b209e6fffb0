// SPDX-License-Identifier: Apache-2.0
// AddOffsetsToTxn (25): the transaction will commit offsets of a group, so the partition that
// stores them becomes part of it.
#include "broker/metadata/topic_name.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/handlers/transactional_writes.h"

namespace faultline::server {

Task<wire::AddOffsetsToTxnResponse> handle_add_offsets_to_txn(
    BrokerContext& broker, RequestInfo info, wire::AddOffsetsToTxnRequest request) {
  wire::AddOffsetsToTxnResponse response;
  transactions::AddPartitions add;
  add.producer = {request.producer_id, request.producer_epoch};
  const int32_t keeper = broker.groups.config().partition_of(request.group_id);
  add.partitions.insert({std::string(metadata::kOffsetsTopicName), keeper});
  const transactions::Reply reply =
      co_await broker.transactions.add_partitions(request.transactional_id, std::move(add));
  response.error_code = fenced_in(info.version, 2, reply.error);
  co_return response;
}

}  // namespace faultline::server
