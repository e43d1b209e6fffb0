// SPDX-License-Identifier: Apache-2.0
// The error of a SendUnknown whose record the library sends again under another producer id or
// epoch. The next SendInvoked is the same record.
#pragma once

#include <string_view>

namespace faultline::history {

inline constexpr std::string_view kSentAgain = "sent again under another identity";

}  // namespace faultline::history
