#!/usr/bin/env bash
# Compiles the tests of the given packages into Go's build cache without linking them, and prints progress.
set -euo pipefail

# With -v, the go command prints the name of each package that it compiles. Errors are passed through.
report_progress() {
  local packages=0 last_report=$SECONDS line
  while IFS= read -r line; do
    case "$line" in
      *' '*) echo "$line" ;;
      *) packages=$((packages + 1)) ;;
    esac
    if ((SECONDS - last_report >= 5)); then
      last_report=$SECONDS
      echo "compiling the tests: $packages packages, $SECONDS s so far"
    fi
  done
}

echo "compiling the tests"
"${GO:-go}" list -v -test -export -buildvcs=false "$@" 2>&1 > /dev/null | report_progress
