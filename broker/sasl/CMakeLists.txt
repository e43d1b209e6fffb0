faultline_library(
  faultline_sasl COLD
  SRCS base64.cc bearer.cc credentials.cc jaas.cc plain.cc scram.cc server_exchange.cc sha2.cc
  HDRS base64.h bearer.h credentials.h jaas.h plain.h scram.h server_exchange.h sha2.h
  DEPS faultline_base)
