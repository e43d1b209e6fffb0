# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the variables of ./dev
# Configures, builds and tests a preset.

# configure PRESET: configures its folder, unless that has been done with the same presets and settings.
configure() {
  local folder=build/$1 fresh=() settings=("-DFAULTLINE_WERROR=${FAULTLINE_WERROR:-OFF}" "${toolchain[@]}")
  [[ $(cat "$folder/settings" 2>/dev/null) == "${settings[*]}" ]] || fresh=(--fresh)
  [[ ${#fresh[@]} -eq 0 && $folder/build.ninja -nt CMakePresets.json ]] && return
  command -v cmake >/dev/null || die "cmake is not installed (docs/internals/building.md)"
  say "configuring $folder"
  rm -f "$folder/settings"
  cmake --preset "$1" "${fresh[@]}" "${settings[@]}" --log-level=WARNING >/dev/null || return
  echo "${settings[*]}" >"$folder/settings"
}

# drop_stale_headers FOLDER: deletes the precompiled headers that an upgrade of a package has outdated. Clang rejects them, but Ninja
# does not rebuild them, because installed files have the modification time of their package.
drop_stale_headers() (
  cd "$1" || exit
  find . -name '*.pch' | while read -r header; do
    mapfile -t inputs < <(ninja -t deps "${header#./}" 2>/dev/null | sed -n 's/^    //p')
    [[ ${#inputs[@]} -eq 0 || -z $(find "${inputs[@]}" -cnewer "$header" 2>&1) ]] || rm "$header"
  done
)

# compile PRESET [ARGUMENT...]: configures and builds. The arguments go to cmake.
compile() {
  configure "$1"
  drop_stale_headers "build/$1"
  if [[ -t 2 ]]; then
    NINJA_STATUS='@%f %t %e@' cmake --build --preset "$1" --parallel "$(nproc)" "${@:2}" 2>&1 | tell_progress
  else
    cmake --build --preset "$1" --parallel "$(nproc)" "${@:2}"
  fi
  mkdir -p build/dev/bin
  ln -sfnT dev/bin build/bin 2>/dev/null || say "build/bin belongs to your \`cmake -B build\`; the programs of ./dev are in build/dev/bin"
}

# needs TARGET...: installs the packages and builds these targets, or all.
needs() {
  install
  compile dev ${*:+--target "$@"}
}

# check PRESET [ARGUMENT...]: runs ctest with these arguments, then lists the slowest tests, and the skipped ones with their reasons.
check() {
  local status=0 results=$PWD/build/$1/results.xml previous='' word
  rm -f "$results"
  ctest --preset "$1" --output-junit "$results" --test-output-size-passed 1000000 "${@:2}" || status=$?
  for word in "$@"; do  # the caller may name another file
    [[ $previous != --output-junit ]] || results=$(cd "build/$1" && readlink -f "$word")
    previous=$word
  done
  grep -qs '<testcase' "$results" || return "$status"
  [[ $1 != dev ]] || python3 -B cmake/choose/durations.py "$results"
  python3 -B tests/support/skipped.py "$results" "${FAULTLINE_ALLOWED_SKIPS:-}" || status=$?
  return "$status"
}

# One moving line says how far a build is, and how long it still takes if it goes on as it went; what compilers say
# stays above it.
tell_progress() {
  local line done total seconds left
  while IFS= read -r line; do
    if [[ $line =~ ^@([0-9]+)\ ([0-9]+)\ ([0-9]+) ]]; then
      done=${BASH_REMATCH[1]} total=${BASH_REMATCH[2]} seconds=${BASH_REMATCH[3]}
      left=$((seconds * (total - done) / (done > 0 ? done : 1)))
      [[ $seconds -lt 2 ]] || printf '\r\033[Kbuilding: %d of %d parts, about %d:%02d minutes left' \
        "$done" "$total" $((left / 60)) $((left % 60)) >&2
    elif [[ $line != 'ninja: no work to do.' ]]; then
      printf '\r\033[K%s\n' "$line" >&2
    fi
  done
  printf '\r\033[K' >&2
}

# compile_for PROCESSOR TARGET...: into build/PROCESSOR/bin, on any processor.
compile_for() {
  [[ $1 =~ ^(arm64|amd64)$ ]] || die "$1: expected arm64 or amd64"
  install
  fetch_root "$1"
  compile "$1" --target "${@:2}"
}

# compile_module NAME...: the modules of pages. They go beside the program, which is there already and puts them into these.
# Another folder than build/bin is in $programs.
compile_module() {
  local name
  fetch_codecs
  compile wasm --target "${@/%/.wasm}"
  for name in "$@"; do gzip -9nc "build/wasm/bin/$name.wasm" >"${programs:-build/bin}/$name.wasm.gz"; done
  # With this file, the portable wheel prints its version without compiling anything.
  [[ " $* " != *" faultline "* ]] ||
    sed -n 's/.*this_version() { return "\(.*\)"; }/\1/p' build/wasm/broker/base/version.cc >"${programs:-build/bin}/version.txt"
}

# Tests leave out what needs the module, and say so, where Debian's sources cannot be had.
compile_module_if_possible() {
  if (fetch_codecs); then compile_module playground planner faultline; else say "the WebAssembly modules of the pages are not built"; fi
}

# How each source is compiled by itself, for clang-tidy, and what the build writes for them.
describe_sources() {
  cmake --preset sources "${toolchain[@]}" --log-level=WARNING >/dev/null
  # Only the last command of each file: as targets, they would wait for all libraries to be built.
  (cd build/sources && ninja -t commands -s $(ninja -t targets all | grep -o '^analysis/[^:]*\.inc') | sh -e)
}

in_python() {
  environment_of tests/python/requirements.txt python
  FAULTLINE=$PWD/build/dev/bin/faultline PYTHONPATH=$PWD/analysis/python build/python/bin/python -B "$@"
}

# Exit code 77 means that the command has said why it cannot run here.
may_skip() { "$@" || { local status=$?; [[ $status -eq 77 ]] || return "$status"; }; }

# demo_of_wheel ARGUMENT...: installs the portable wheel into build/portable, and runs its demo.
demo_of_wheel() {
  local wheel python folder=build/portable scripts=bin
  wheel=$(echo docs/faultline_sim-*-py3-none-any.whl)
  say "Faultline cannot be compiled here, so this is the demo of the portable wheel: the last release, not the sources of this checkout"
  [[ -e $wheel ]] || die "$wheel is missing"
  if [[ $(cat $folder/installed 2>/dev/null) != "$PWD/$wheel" ]]; then  # an environment cannot be moved
    for python in python3 python python3.{15,14,13} ''; do
      [[ -n $python ]] || die "the wheel needs Python 3.13 or later; docs/index.html needs only a browser"
      "$python" -c 'import sys; sys.exit(sys.version_info < (3, 13))' 2>/dev/null && break
    done
    say "installing $wheel into $folder (log: $folder.log)"
    mkdir -p build
    # Debian's Python creates an environment with pip only if python3-venv is installed.
    if "$python" -m venv --clear $folder; then
      [[ -d $folder/bin ]] || scripts=Scripts
      $folder/$scripts/python -m pip install "$wheel"
    else
      "$python" -m venv --clear --without-pip $folder && "$python" -m pip --python $folder install "$wheel"
    fi >$folder.log 2>&1 || { tail -n 15 $folder.log >&2; die "could not install the wheel; docs/index.html needs only a browser"; }
    echo "$PWD/$wheel" >$folder/installed
  fi
  [[ -d $folder/bin ]] || scripts=Scripts
  $folder/$scripts/faultline demo --page build/demo.html "$@"
  say "that was the portable wheel; to get the command faultline: source $folder/$scripts/activate"
}

# Builds half of the project, without optimization. The programs that its output names build themselves at their first call.
run_demo() {
  if [[ $(uname -s) != Linux ]] || ! (install && configure demo); then
    demo_of_wheel "$@"
    return
  fi
  install
  compile demo --target faultline-demo
  local program
  for program in build/bin/faultline build/bin/faultline-broker; do
    [[ -e $program ]] && continue
    printf '#!/bin/sh\n"%s" programs && exec "$0" "$@"\n' "$PWD/dev" >$program
    chmod +x $program
    touch -d @1 $program  # older than all sources, or ninja would take it for the program
  done
  exec build/demo/bin/faultline-demo --page build/demo.html "$@"
}

run_programs() {
  say "building faultline and faultline-broker; the first time, this takes some minutes"
  install
  compile dev --target faultline faultline-broker >&2
}

# Editors read build/sources/compile_commands.json. An image of a container has this script alone.
run_setup() {
  install ccache clang-tidy-19 clangd-19 kcat
  [[ ! -e CMakeLists.txt ]] || describe_sources
  [[ $(package_source) != conda-forge ]] ||
    say "for pip: PATH=\"\$PATH:$PWD/build/conda/bin\" CMAKE_ARGS='${toolchain[*]}' pip install ."
}

# One build counts how often each line runs in training; the next is optimized with these counts.
run_fast() {
  install "${sanitizer_packages[@]}" llvm-19
  local counting=build/fast-counts run trained=(first-light flush-every-message page-cache-only disk-full torn-tail
    clock-jump fsync-gate swarm cluster-3 cluster-5-racks controllers-apart rolling-restart groups-rolling exactly-once)
  compile fast-counts
  if [[ ! $counting/counts.profdata -nt $counting/bin/faultline ]]; then
    say "recording profiles of training runs"
    rm -rf $counting/raw
    export LLVM_PROFILE_FILE=$PWD/$counting/raw/%m.profraw
    for run in "${trained[@]}"; do play $counting "$run"; done >$counting/runs.txt
    train_searches $counting >/dev/null
    llvm-profdata-19 merge -o $counting/counts.profdata $counting/raw
  fi
  if [[ ${1:-} == --profile ]]; then
    llvm-profdata-19 merge --sparse -o cmake/counts.profdata $counting/counts.profdata
    say "cmake/counts.profdata has been renewed; commit it only before a release"
    return
  fi
  compile fast --target faultline "$@"
  for run in "${trained[@]}"; do play build/fast "$run"; done | cmp - $counting/runs.txt ||
    die "the runs of the optimized build differ from the training runs"
  say "build/fast/bin/faultline has repeated the training runs, with the same fingerprints and reports"
}

# train_searches BUILD: runs the explorer and the layout solvers. Clang optimizes untrained code for size, which slows them down.
train_searches() {
  local program=$1/bin/faultline model
  for model in $("$program" model list | grep -o '^[a-z][a-z-]*'); do
    "$program" model check "$model" --jobs 1 --max-states 200000 || [[ $? -eq 2 ]] || die "the check of the model $model has failed"
  done
  rm -f "$1/layout.json"
  "$program" layout plan --traffic 3GB --partitions 6000 -o "$1/layout.json"
  "$program" layout propose "$1/layout.json" --remove 1
}

# play BUILD SCENARIO: prints the output of its first four seeds. Each run has its own process, because the workers of `check` write no counts.
play() {
  local seed
  for seed in {1..4}; do
    "$1/bin/faultline" run "scenarios/$2.json" --seed $seed || [[ $? -le 2 ]] || die "$2 --seed $seed returned no verdict"
  done
}
