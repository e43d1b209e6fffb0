# SPDX-License-Identifier: Apache-2.0
find_package(nlohmann_json REQUIRED)
faultline_add_folders(read)
faultline_library(
  faultline_review POSIX
  SRCS failures.cc page.cc player.cc repairs.cc review.cc sample.cc words.cc
  APART alarms.cc formats.cc
  HDRS alarms.h failures.h output.h player.h repairs.h review.h sample.h
  DEPS faultline_monitoring faultline_report faultline_scenarios faultline_search faultline_shell_text
  PRIVATE_LIBS nlohmann_json::nlohmann_json)
