#!/usr/bin/env bash
# Takes the golangci-lint that hack/tools pins from conda-forge. If that fails, it says why, and make builds the linter.
#
# Usage: fetch-linter.sh FILE
set -euo pipefail

file=$1
version=$(sed -nE 's|^\s*github.com/golangci/golangci-lint/v2 v([0-9.]+).*|\1|p' hack/tools/go.mod)

give_up() {
  echo "cannot take golangci-lint $version from conda-forge: $1"
  exit 1
}

# go_minor prints the minor number of the Go version in its input, such as 26 for go1.26.2.
go_minor() {
  sed -nE 's/.*go1\.([0-9]+).*/\1/p'
}

command -v micromamba > /dev/null || give_up "micromamba is not on the PATH"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
echo "fetching golangci-lint $version from conda-forge (once, cached in $(dirname "$file"))"
micromamba create --yes --quiet --root-prefix "$work/root" --prefix "$work/env" --override-channels --channel conda-forge "golangci-lint==$version" ||
  give_up "micromamba has failed"

# The linter cannot read the standard library of a newer Go than the one that has built it.
linter=$work/env/bin/golangci-lint
built_with=$("$linter" version | go_minor) || give_up "it does not run on this machine"
ours=$("${GO:-go}" env GOVERSION | go_minor)
if ((built_with < ours)); then
  give_up "it was built with Go 1.$built_with, which is older than Go 1.$ours"
fi

mkdir -p "$(dirname "$file")"
mv "$linter" "$file"
