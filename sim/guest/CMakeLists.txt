# SPDX-License-Identifier: Apache-2.0
# Runs real programs inside the simulator. Needs ptrace, and supports only the system calls of x86-64 Linux.
faultline_add_folders(tracing files calls)
faultline_library(
  faultline_guest
  SRCS guest_program.cc spin_watch.cc thread_pauses.cc
  HDRS guest_program.h spin_watch.h thread_pauses.h
  DEPS faultline_base faultline_env faultline_guest_calls faultline_node)
