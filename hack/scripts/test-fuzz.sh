#!/usr/bin/env bash
# Runs each fuzz target for the given time, such as 30s. "make test-fuzz" runs this script.
set -euo pipefail

status=0
while IFS=': ' read -r file _ target; do
  package=./$(dirname "$file")
  echo "fuzzing $target in $package"
  "${GO:-go}" test -vet=off -run '^$' -fuzz "^$target\$" -fuzztime "$1" "$package" || status=1
done < <(git grep --only-matching --extended-regexp '^func Fuzz[A-Za-z0-9_]*' -- '*_test.go')
exit "$status"
