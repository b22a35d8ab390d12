#!/usr/bin/env bash
# Checks that the newest Cluster API still has the messages that internal/kube/capi/messages.go reads. It downloads the
# source of that version, and builds none of it. "make test-messages" runs this script.
#
# CLUSTER_API_SOURCE selects the directory of another source. Arguments are passed to "go test".
set -euo pipefail

go=${GO:-go}
module=sigs.k8s.io/cluster-api

if [ -z "${CLUSTER_API_SOURCE:-}" ]; then
  # Outside of our module, the go command changes neither go.mod nor go.sum.
  outside=$(mktemp -d)
  trap 'rmdir "$outside"' EXIT
  # Unlike "latest", the sorted list includes betas and release candidates, which users do not get yet.
  versions=$("$go" -C "$outside" list -m -versions "$module")
  newest=$module@${versions##* }
  echo "downloading $newest"
  "$go" -C "$outside" mod download "$newest"
  CLUSTER_API_SOURCE=$("$go" -C "$outside" list -m -f '{{.Dir}}' "$newest")
fi
CLUSTER_API_SOURCE=$(realpath "$CLUSTER_API_SOURCE")
export CLUSTER_API_SOURCE

echo "reading the messages of $(basename "$CLUSTER_API_SOURCE")"
# The hashes of the copied functions apply only to the version in go.mod.
"$go" test -vet=off -count=1 -skip '^TestCopiedFunctions' ./internal/kube/capi "$@"
