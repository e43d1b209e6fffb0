// SPDX-License-Identifier: Apache-2.0
// The codecs of the events in the headers included below.
#include "broker/history/clients.h"

#include "broker/base/notation_codec.h"
#include "broker/history/applications.h"
#include "broker/history/commits.h"
#include "broker/history/episodes.h"
#include "broker/history/groups.h"
#include "broker/history/markers.h"
#include "broker/history/omissions.h"
#include "broker/history/operations.h"
#include "broker/history/pipelines.h"
#include "broker/history/programs.h"
#include "broker/history/requests.h"
#include "broker/history/results.h"
#include "broker/history/shares.h"
#include "broker/history/streams.h"
#include "broker/history/traffic.h"
#include "broker/history/transactions.h"
#include "broker/history/work.h"

namespace faultline {

template struct Codec<history::ClientStarted>;
template struct Codec<history::ClientStopped>;
template struct Codec<history::SendRefused>;
template struct Codec<history::RecordsDropped>;

template struct Codec<history::WindowCounted>;
template struct Codec<history::DeadlineSet>;
template struct Codec<history::WorkBegan>;
template struct Codec<history::RecordProcessed>;
template struct Codec<history::ShareReceived>;
template struct Codec<history::ShareWorked>;
template struct Codec<history::ClientNamed>;
template struct Codec<history::SendDelayed>;
template struct Codec<history::BatchesExhausted>;
template struct Codec<history::SendRetried>;
template struct Codec<history::ReadFrom>;
template struct Codec<history::RequestWritten>;
template struct Codec<history::ResponseRead>;
template struct Codec<history::ConnectionEnded>;
template struct Codec<history::EpisodeBegan>;
template struct Codec<history::EpisodeEnded>;
template struct Codec<history::ClosingBegan>;

template struct Codec<history::LinePrinted>;
template struct Codec<history::ProgramEnded>;
template struct Codec<history::FileRead>;
template struct Codec<history::CallRefused>;
template struct Codec<history::ProgramProgress>;
template struct Codec<history::PolledInVain>;
template struct Codec<history::BrokerStarted>;
template struct Codec<history::SentAgain>;
template struct Codec<history::OldTimestamp>;
template struct Codec<history::ThreadBusy>;
template struct Codec<history::TransactionWritten>;
template struct Codec<history::IdsFound>;
template struct Codec<history::TopicMissed>;
template struct Codec<history::InputOffered>;
template struct Codec<history::InputAnswered>;
template struct Codec<history::ResultsListed>;
template struct Codec<history::AddressUsed>;
template struct Codec<history::RequestUnsupported>;
template struct Codec<history::TasksAssigned>;
template struct Codec<history::TaskChanged>;
template struct Codec<history::OtherKafkaUsed>;
template struct Codec<history::ClientMoved>;

template struct Codec<history::GroupJoining>;
template struct Codec<history::GroupEntering>;
template struct Codec<history::GroupJoined>;
template struct Codec<history::GroupPlanned>;
template struct Codec<history::SharePlanned>;
template struct Codec<history::GroupAssigned>;
template struct Codec<history::GroupRevoked>;
template struct Codec<history::GroupRefused>;
template struct Codec<history::GroupDeleting>;
template struct Codec<history::GroupExpired>;
template struct Codec<history::GroupForgotten>;
template struct Codec<history::CommitSent>;
template struct Codec<history::CommitAnswered>;
template struct Codec<history::CommittedAsked>;
template struct Codec<history::CommittedFound>;
template struct Codec<history::OffsetExpired>;
template struct Codec<history::ShareBegan>;
template struct Codec<history::ShareTaken>;
template struct Codec<history::ShareEnded>;
template struct Codec<history::ShareHeard>;
template struct Codec<history::ShareDropped>;

template struct Codec<history::OperationAsked>;
template struct Codec<history::OffsetsReset>;
template struct Codec<history::OperationRejected>;
template struct Codec<history::OperationMissed>;
template struct Codec<history::DeletionConfirmed>;
template struct Codec<history::TopicReadBack>;

template struct Codec<history::ReadsCommitted>;
template struct Codec<history::StreamRecordSeen>;
template struct Codec<history::StreamsAsked>;
template struct Codec<history::StreamState>;
template struct Codec<history::StreamDiscarded>;
template struct Codec<history::TransactionBegun>;
template struct Codec<history::RecordDerived>;
template struct Codec<history::IdentityGiven>;
template struct Codec<history::IdentityWanted>;
template struct Codec<history::IdentityLost>;
template struct Codec<history::TransactionEnding>;
template struct Codec<history::TransactionEnded>;
template struct Codec<history::TransactionRefused>;
template struct Codec<history::PassedOver>;

template struct Codec<history::LogTransaction>;
template struct Codec<history::StableRead>;
template struct Codec<history::TransactionDecided>;

}  // namespace faultline
