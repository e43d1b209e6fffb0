// SPDX-License-Identifier: Apache-2.0
// The reserved ids of log directories, as in Kafka's DirectoryId.
#pragma once

#include "broker/base/ids.h"

namespace faultline::metadata {

inline const Uuid kMigratingDirectory = Uuid::from_words(0, 0);  // assigned before Kafka 3.7
inline const Uuid kUnassignedDirectory = Uuid::from_words(0, 1);
inline const Uuid kLostDirectory = Uuid::from_words(0, 2);

}  // namespace faultline::metadata
