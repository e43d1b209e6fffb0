# SPDX-License-Identifier: Apache-2.0
# Third-party libraries, static if available, so that `faultline` and `faultline-broker` run on any
# Linux with libstdc++ (pyproject.toml packages them).
if(FAULTLINE_WASM)
  include(libraries_wasm)
  return()
endif()
find_package(fmt REQUIRED)

foreach(name lz4 snappy z zstd ssl crypto xxhash yaml)
  set(file_names lib${name}.a ${name})
  if(FAULTLINE_LIBCXX)
    set(file_names ${name})  # libsnappy.a needs the other standard library
  endif()
  find_library(FAULTLINE_LIB_${name} NAMES ${file_names} REQUIRED)
  mark_as_advanced(FAULTLINE_LIB_${name})
  add_library(${name} UNKNOWN IMPORTED)
  set_target_properties(${name} PROPERTIES IMPORTED_LOCATION "${FAULTLINE_LIB_${name}}")
endforeach()

set_target_properties(ssl PROPERTIES INTERFACE_LINK_LIBRARIES crypto)
# The static libraries of Debian 13 need these.
set_target_properties(lz4 PROPERTIES INTERFACE_LINK_LIBRARIES xxhash)
set_target_properties(crypto PROPERTIES INTERFACE_LINK_LIBRARIES "z;zstd")

# re2 has a C++ interface, so it is missing in builds with another standard library. Newer versions
# need abseil, which only the shared library includes.
if(NOT FAULTLINE_LIBCXX)
  find_path(FAULTLINE_RE2_HEADERS re2/re2.h REQUIRED)
  file(STRINGS "${FAULTLINE_RE2_HEADERS}/re2/re2.h" on_abseil REGEX "absl/" LIMIT_COUNT 1)
  if(on_abseil)
    find_library(FAULTLINE_LIB_re2 NAMES re2 REQUIRED)
  else()
    find_library(FAULTLINE_LIB_re2 NAMES libre2.a re2 REQUIRED)
  endif()
  mark_as_advanced(FAULTLINE_RE2_HEADERS FAULTLINE_LIB_re2)
  add_library(re2 UNKNOWN IMPORTED)
  set_target_properties(re2 PROPERTIES IMPORTED_LOCATION "${FAULTLINE_LIB_re2}")
endif()

# Debian 12 has fmt 9 only as a shared library, but its headers contain all of the source.
if(fmt_VERSION VERSION_GREATER_EQUAL 10)
  add_library(faultline_fmt INTERFACE)
  target_link_libraries(faultline_fmt INTERFACE fmt::fmt)
  return()
endif()
add_library(faultline_fmt STATIC "${CMAKE_CURRENT_LIST_DIR}/fmt.cc")
target_include_directories(faultline_fmt SYSTEM PUBLIC $<TARGET_PROPERTY:fmt::fmt,INTERFACE_INCLUDE_DIRECTORIES>)
target_compile_definitions(faultline_fmt PUBLIC $<TARGET_PROPERTY:fmt::fmt,INTERFACE_COMPILE_DEFINITIONS>)
