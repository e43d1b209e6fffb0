# SPDX-License-Identifier: Apache-2.0
faultline_library(
  faultline_guest_calls
  SRCS addresses.cc caller.cc copies.cc descriptor_calls.cc disk_calls.cc file_times.cc folder_calls.cc futex_calls.cc futexes.cc guest_clock.cc held_calls.cc inodes.cc life.cc local_sockets.cc
       machine_calls.cc machine_files.cc name_server.cc named_pipes.cc numbered_calls.cc overlay.cc path_calls.cc paths.cc process_calls.cc processes.cc read_files.cc reopen.cc
       signal_calls.cc signals.cc socket_addresses.cc socket_calls.cc sparse_copy.cc system.cc thread_calls.cc time_calls.cc transfer_calls.cc waiting_calls.cc
  HDRS addresses.h caller.h copies.h course.h file_status.h file_times.h futexes.h guest_clock.h inodes.h life.h local_sockets.h machine_files.h name_server.h named_pipes.h options.h
       overlay.h paths.h printer.h processes.h read_files.h reopen.h signals.h socket_addresses.h sparse_copy.h system.h thread.h
  DEPS faultline_base faultline_history faultline_guest_files faultline_tracing)
