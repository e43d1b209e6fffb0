#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a test, or exits with 77 (skipped) if a tool is missing: needs.sh 'TOOL...' COMMAND...
# A tool that ends in ? is optional. install_tools() in cmake/dev/checks.sh installs each of them.
build=${BASH_SOURCE[0]%/*}/../../build missing=''
read -ra tools <<<"$1"
for tool in "${tools[@]}"; do
  case $tool in
    *\?) ;;
    python | lessons | clients/*) [[ -e $build/$tool/installed ]] || missing="the Python environment build/$tool" ;;
    renderers) hash kustomize helm docker-compose 2>/dev/null || missing="kustomize, helm or docker-compose" ;;
    *) hash "$tool" 2>/dev/null || missing=$tool ;;
  esac
  [[ -n $missing ]] || continue
  echo "skipped: $missing is missing; ./dev installs it when it runs this test"
  exit 77
done
exec "${@:2}"
