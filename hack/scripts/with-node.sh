#!/usr/bin/env bash
# Runs a command with Node.js 22 or later. If the PATH has none, it installs Node.js from conda-forge into bin/.
set -euo pipefail

major=22
# The go command ignores directories that start with an underscore.
prefix="$(CDPATH='' cd "$(dirname "$0")/../.." && pwd)/bin/_node-$major"
export PATH="$prefix/bin:$PATH"

installed=$(node --print 'process.versions.node.split(".")[0]' 2> /dev/null || echo 0)
if ((installed < major)); then
  if ! command -v micromamba > /dev/null; then
    echo "The Headlamp plugin needs Node.js $major or later. Install it, or install micromamba to get it from conda-forge." >&2
    exit 1
  fi
  echo "installing Node.js $major from conda-forge (once, cached in $prefix)"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "nodejs=$major"
fi
exec "$@"
