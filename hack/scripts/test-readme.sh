#!/usr/bin/env bash
# Runs the README's "make demo" and "make test" as a new user can: from a source archive of HEAD, in a path with a space,
# as root without CAP_SYS_ADMIN, and without the system's time zones. GOTOOLCHAIN selects another version of Go.
# "make test-readme" runs this script.
set -euo pipefail

if (($# == 0)); then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  mkdir "$work/my projects"
  git archive --prefix=caap5spot/ HEAD | tar -x -C "$work/my projects"
  cd "$work/my projects/caap5spot"

  unset MAKEFLAGS MAKELEVEL SERVERS # A new user has none of the calling target's settings.
  unset ZONEINFO # It would replace the time zones that the next command hides.
  unshare --mount sh -ec '
    if [ -d /usr/share/zoneinfo ]; then mount -t tmpfs none /usr/share/zoneinfo; fi
    exec setpriv --bounding-set=-sys_admin --inh-caps=-sys_admin hack/scripts/test-readme.sh restricted'
  exit
fi

# check_demo starts the demo, runs a command after the export line that it prints, and stops it.
check_demo() {
  local line output pid status=1
  exec {output}< <(exec make demo)
  pid=$!
  while IFS= read -r -u "$output" line; do
    echo "$line"
    if [[ $line == "export "* ]]; then
      (eval "$line" && kubectl 5spot status) && status=0
      kill "$pid"
    fi
  done
  return "$status"
}

# check_calendar passes a calendar from Outlook to the plugin. With GOROOT, the plugin would find Go's own time zones.
check_calendar() {
  sed "s/2029/$(($(date +%Y) + 1))/" cmd/kubectl-5spot/internal/commands/holidays/testdata/outlook.ics > bin/outlook.ics
  env -u GOROOT bin/kubectl-5spot holidays bin/outlook.ics --name outlook | grep 'timezone: "Europe/Berlin"'
}

# shellcheck source=hack/scripts/steps.sh
source hack/scripts/steps.sh

go version
status=0
run_step demo check_demo || status=1
run_step calendar check_calendar || status=1
run_step test make test GOTEST_ARGS=-count=1 || status=1 # A cached result can come from a process with more rights.
exit "$status"
