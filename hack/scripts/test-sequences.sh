#!/usr/bin/env bash
# Runs the sequence tests with new seeds. "make test-sequences" runs this script. Arguments are passed to "go test".
#
# A sequence costs 30 times as much in one model as in another, so the models share MODEL_SECONDS equally.
# SEQUENCES sets a number for each model instead, and REAL_SEQUENCES the number of pool sequences on real servers.
set -euo pipefail

go=${GO:-go}
test_arguments=("$@")

# run_model PACKAGE TEST COUNT runs COUNT sequences. A failure prints its seed.
run_model() {
  echo "running $3 sequences of $2 in $1"
  "$go" test -vet=off -count=1 -timeout 0 -run "^$2\$" "$1" -rapid.checks="$3" -rapid.seed=0 "${test_arguments[@]}"
}

# run_model_for PACKAGE TEST SECONDS runs batches, and doubles their size while they are short.
run_model_for() {
  local deadline=$((SECONDS + $3)) count=250 started
  while ((SECONDS < deadline)); do
    started=$SECONDS
    run_model "$1" "$2" "$count"
    if ((SECONDS - started < 10)); then
      count=$((count * 2))
    fi
  done
}

models=$(git grep --only-matching --extended-regexp '^func TestSequences[A-Za-z0-9_]*' -- '*_test.go' ':!test/integration')
share=$((${MODEL_SECONDS:-300} / $(wc -l <<< "$models")))
while IFS=': ' read -r file _ name; do
  package=./$(dirname "$file")
  if [ -n "${SEQUENCES:-}" ]; then
    run_model "$package" "$name" "$SEQUENCES"
  else
    run_model_for "$package" "$name" "$share"
  fi
done <<< "$models"

seed=$RANDOM
echo "running sequences on real servers with -seed=$seed"
"$go" test -vet=off -count=1 -v -timeout 0 ./test/integration/sequences -sequences="${REAL_SEQUENCES:-5}" -seed="$seed"
"$go" test -vet=off -count=1 -v -timeout 0 ./test/integration/nodegate -ginkgo.focus=Sequences -seed="$seed"
