# SPDX-License-Identifier: Apache-2.0
faultline_library(
  faultline_tracing
  SRCS clock_code.cc held_filter.cc image.cc launch.cc memory.cc stuck.cc thread_number.cc tracer.cc vdso.cc
  HDRS call_numbers.h held_filter.h image.h launch.h memory.h one_processor.h shared_pages.h stuck.h thread_number.h tracer.h vdso.h
  DEPS faultline_base)
