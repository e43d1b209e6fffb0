faultline_library(
  faultline_node
  SRCS node.cc node_clock.cc node_ports.cc
  HDRS node.h node_clock.h node_ports.h
  DEPS faultline_base faultline_env faultline_fault_kinds faultline_kernel)
