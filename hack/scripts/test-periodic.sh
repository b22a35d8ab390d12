#!/usr/bin/env bash
# Runs the make target test-PART for each argument, and continues after a failure.
# "make test-periodic" runs this script.
set -euo pipefail

# shellcheck source=hack/scripts/steps.sh
source hack/scripts/steps.sh

status=0
for part in "$@"; do
  run_step "$part" "${MAKE:-make}" --no-print-directory "test-$part" || status=1
done
exit "$status"
