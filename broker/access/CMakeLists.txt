faultline_library(
  faultline_access COLD
  SRCS acl.cc acl_table.cc decide.cc
  HDRS acl.h acl_table.h decide.h
  DEPS faultline_base)
