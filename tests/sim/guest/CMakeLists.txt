# SPDX-License-Identifier: Apache-2.0
if(NOT FAULTLINE_TESTS OR NOT TARGET faultline_guest)
  return()
endif()
faultline_test(guest_parts_test
  SRCS addresses_test.cc event_set_test.cc open_files_test.cc paths_test.cc
  DEPS faultline_guest_calls)

find_package(Threads REQUIRED)
# A program that behaves the same inside and outside the simulator, and cannot tell the difference.
faultline_executable(guest_cases SRCS guest_cases.cc guest_process_cases.cc guest_socket_cases.cc HDRS guest_cases.h
  PRIVATE_LIBS Threads::Threads)
faultline_test(guest_test
  SRCS guest_test.cc
  DEPS faultline_guest faultline_trace faultline_world
  LABELS sim)
add_dependencies(guest_test guest_cases)
target_compile_definitions(guest_test PRIVATE GUEST_CASES="$<TARGET_FILE:guest_cases>")
