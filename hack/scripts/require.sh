# shellcheck shell=bash
# Source this file in the root of the repository.

# require TOOL VERSION installs a tool from conda-forge into bin/, unless the PATH has it.
require() {
  local prefix="$PWD/bin/_$1-$2"
  PATH="$PATH:$prefix/bin"
  if command -v "$1" > /dev/null; then
    return
  fi
  if ! command -v micromamba > /dev/null; then
    echo "This target needs $1 $2. Install it, or install micromamba (https://mamba.readthedocs.io) to get it from conda-forge." >&2
    exit 1
  fi
  echo "installing $1 $2 from conda-forge (once, cached in $prefix)"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$1=$2"
}
