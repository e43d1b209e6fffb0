faultline_library(message_samples UNOPTIMIZED message_samples.cc HDRS message_samples.h DEPS faultline_registry)
faultline_test(
  wire_batch_test
  SRCS batch_check_test.cc compression_test.cc error_codes_test.cc record_batch_test.cc record_scan_test.cc
  DEPS faultline_wire
  LABELS unit property golden
  PRIVATE_LIBS snappy zstd)
faultline_test(
  wire_differential_test
  SRCS
    differential_test.cc golden_frames_test.cc golden_records_test.cc oracle/decode.cc
    oracle/encode.cc oracle/schema.cc oracle/value.cc
  DEPS message_samples
  LABELS property golden)
faultline_test(
  wire_message_test
  SRCS frame_test.cc record_prefix_test.cc registry_test.cc
  DEPS message_samples
  LABELS unit property)
faultline_fuzzer(wire_decode_fuzz SRCS decode_fuzz.cc DEPS message_samples)
faultline_fuzzer(wire_batch_fuzz SRCS batch_fuzz.cc DEPS faultline_wire)
