#!/usr/bin/env bash
# Builds or downloads binaries into bin/ and prints progress.
#
# Usage: prepare.sh [NAME...]
#
# Without names, it prepares etcd and all Kubernetes and Cluster API binaries, and prints their paths.
# The Makefile runs this script from the root of the repository.
set -euo pipefail

steps=$(($# > 0 ? 3 : 2))

# Reads the output of "go build -v", which prints one package per line. Reports the count every few
# seconds, also while a slow package or the linker prints nothing. Other output is passed through.
report_progress() {
  local packages=0 last_report=$SECONDS read_start line
  while true; do
    read_start=$SECONDS
    if IFS= read -r -t 2 line; then
      case "$line" in
        *' '*) echo "$line" ;;
        *) packages=$((packages + 1)) ;;
      esac
    elif ((SECONDS == read_start)); then
      # The bash of macOS returns the same status for a timeout and for the end of the input.
      # Only the end of the input returns immediately.
      return 0
    fi
    if ((SECONDS - last_report >= 3)); then
      last_report=$SECONDS
      echo "step 1 of $steps: compiling the build tool: $packages of about 200 packages"
    fi
  done
}

mkdir -p bin
env "$(< hack/pkg/compiler/environment.txt)" GOTMPDIR="$PWD/bin" "${GO:-go}" build -v -o bin/binaries ./test/pkg/harness/cmd/binaries 2>&1 | report_progress
if (($# > 0)); then
  exec bin/binaries "$@" > /dev/null
fi
exec bin/binaries
