# shellcheck shell=bash
# Provides run_step, and prints the result, the wall time and the CPU time of each step when the script that sources this file exits.

step_results=()

# cpu_seconds prints the user and system time of all finished children of this script. See proc_pid_stat(5).
cpu_seconds() {
  awk -v ticks="$(getconf CLK_TCK)" '{ print int(($16 + $17) / ticks) }' "/proc/$$/stat"
}

# run_step NAME COMMAND... runs a command and returns its status.
run_step() {
  local name=$1 started=$SECONDS result=passed cpu_before
  cpu_before=$(cpu_seconds)
  shift
  printf '\n=== %s\n' "$name"
  "$@" || result=FAILED
  step_results+=("$(printf '%-10s %-6s %5d s %6d s of CPU time' "$name" "$result" $((SECONDS - started)) $(($(cpu_seconds) - cpu_before)))")
  [ "$result" = passed ]
}

print_step_results() {
  printf '\n=== ended after %d s\n' "$SECONDS"
  printf '%s\n' "${step_results[@]}"
}

trap print_step_results EXIT
trap 'exit 130' INT
