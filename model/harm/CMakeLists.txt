# SPDX-License-Identifier: Apache-2.0
faultline_library(
  faultline_harm SRCS harm.cc record_fates.cc sent_records.cc HDRS harm.h record_fates.h seen_log.h sent_records.h DEPS faultline_history)
