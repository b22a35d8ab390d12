#!/usr/bin/env bash
# Runs suites on real nodes, and fails if a run leaves anything behind on this machine.
# "make test-nodes" and "make test-e2e" run this script.
#
# Usage: test-e2e.sh RUNS GO_TEST_ARGUMENT...
set -euo pipefail

go=${GO:-go}
runs=$1
shift

# go test hides the output of suites that pass. Suites append results worth showing to this file.
export E2E_REPORT="$PWD/bin/e2e-report"

"$go" build -o bin/clean ./test/pkg/harness/cmd/clean
for run in $(seq "$runs"); do
  echo "run $run of $runs"
  : > "$E2E_REPORT"
  status=0
  bin/clean bin/run dedicated -vet=off -count=1 -p 3 -timeout 30m "$@" || status=$?
  cat "$E2E_REPORT"
  if ((status != 0)); then
    exit "$status"
  fi
done
