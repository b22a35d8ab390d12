#!/usr/bin/env bash
# Runs the sequence tests with new seeds. "make test-sequences" runs this script. Arguments are passed to "go test".
#
# CHECKS is "basic" or "failed-windows" for the two nightly searches, or "all" for the full one, which also uses real servers.
# A sequence costs 30 times as much in one model as in another, so the models share MODEL_SECONDS equally.
# SEQUENCES sets a number for each model instead, and REAL_SEQUENCES the number of pool sequences on real servers.
set -euo pipefail

go=${GO:-go}
models=$(git grep --only-matching --extended-regexp '^func TestSequences[A-Za-z0-9_]*' -- '*_test.go' ':!test/integration')
case ${CHECKS:-basic} in
  basic)
    checks=-basic-checks
    real_sequences=${REAL_SEQUENCES:-0}
    models=$(grep -Ev 'TestSequencesOf(Writes|Taints)' <<< "$models") # These tests have no basic checks of their own.
    stakes="The manager may remove a Machine, stop a Pod, lose a size or a taint, or misreport a ScheduledMachine's window."
    ;;
  failed-windows)
    checks=-failed-window-checks
    real_sequences=${REAL_SEQUENCES:-0}
    models=$(grep '^test/sequences/sequences_test.go:' <<< "$models")
    stakes="A pool's Warning about a failed window may be missing or needless."
    ;;
  all)
    checks=-basic-checks=false
    real_sequences=${REAL_SEQUENCES:-5}
    stakes="The manager has a fault, or a check has rebuilt its state wrongly."
    ;;
  *)
    echo "CHECKS is \"$CHECKS\": set it to basic, failed-windows or all" >&2
    exit 2
    ;;
esac

if [ -n "${SEQUENCES:-}" ]; then
  amount=(-rapid.checks="$SEQUENCES")
else
  amount=(-rapid.checks=50 -search-time="$((${MODEL_SECONDS:-300} / $(wc -l <<< "$models")))s")
fi

log=$(mktemp)
trap 'rm -f "$log"' EXIT
reruns=()

# summarize replaces rapid's line for each batch with a total, and drops its line for each random choice.
summarize() {
  awk '/\[rapid\] OK, passed/ { total += $5; next } !/\[rapid\] draw/ { print } END { print total + 0, "sequences passed" }'
}

while IFS=': ' read -r file _ name; do
  package=./$(dirname "$file")
  echo "searching with $name in $package"
  if ! "$go" test -vet=off -count=1 -v -timeout 0 "$package" -run "^$name\$" "$checks" -rapid.seed=0 "${amount[@]}" "$@" | tee "$log" | summarize; then
    seed=$(sed -n 's/.*reproduce, specify .*\(-rapid\.seed=[0-9]*\).*/\1 -rapid.checks=1/p' "$log")
    reruns+=("go test $package -run '^$name\$' $checks ${seed:--rapid.seed=0 ${amount[*]}}${*:+ $*}")
  fi
done <<< "$models"

# run_on_servers ARGUMENTS runs a suite with all checks.
run_on_servers() {
  "$go" test -vet=off -count=1 -v -timeout 0 "$@" || reruns+=("go test -timeout 0 $*")
}

if ((real_sequences > 0)); then
  seed=$RANDOM
  echo "running sequences on real servers with -seed=$seed"
  run_on_servers -tags=extended ./test/integration/sequences -sequences="$real_sequences" -seed="$seed"
  run_on_servers -tags=integration,extended ./test/integration/nodegate -ginkgo.focus=Sequences -seed="$seed"
fi

if ((${#reruns[@]} > 0)); then
  echo "$stakes See \"Search with new seeds\" in docs/development/testing.md."
  printf 'Rerun: %s\n' "${reruns[@]}"
  exit 1
fi
