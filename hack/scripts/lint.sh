#!/usr/bin/env bash
# Runs gofmt and golangci-lint, which includes go vet. "make lint" runs this script.
set -euo pipefail

unformatted=$(git ls-files -z '*.go' | xargs -0 gofmt -l)
if [ -n "$unformatted" ]; then
  echo "These files are not formatted. Run 'gofmt -w' on them:"
  echo "$unformatted"
  exit 1
fi

# Analyzing the dependencies takes minutes, so all checkouts share one cache inside Go's build cache.
GOLANGCI_LINT_CACHE="$("${GO:-go}" env GOCACHE)/lint"
export GOLANGCI_LINT_CACHE

# names_this_checkout ENTRY succeeds if a cache entry has our path, and not as the end of a longer one.
names_this_checkout() {
  grep -qsF "$PWD/" "$1" && ! LC_ALL=C grep -qsP "/[\w.-]+\Q$PWD/\E" "$1"
}

# Delete cached findings of other checkouts. They contain absolute paths that may no longer exist.
grep -rlsF FromLinter "$GOLANGCI_LINT_CACHE" | while read -r entry; do
  if grep -qsF .go "$entry" && ! names_this_checkout "$entry"; then
    rm -f "$entry"
  fi
done || true

echo "running golangci-lint (the first run takes several minutes)"
linter="$PWD/bin/tools/golangci-lint"
status=0
# The pattern ./... leaves out the packages in testdata.
"$linter" run --allow-parallel-runners ./... ./controllers/scheduledmachine/internal/testdata/snapshots \
  ./controllers/scheduledpool/scaling/testdata/fixtures || status=1
cd test/conformance
"$linter" run --allow-parallel-runners || status=1
# The other linters would analyze Cluster API's test framework again, which takes minutes for this one file.
"$linter" run --allow-parallel-runners --fast-only ./example/... || status=1
exit "$status"
