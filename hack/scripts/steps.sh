# shellcheck shell=bash
# Provides run_step, and prints the result and the time of each step when the script that sources this file exits.

step_results=()

# run_step NAME COMMAND... runs a command and returns its status.
run_step() {
  local name=$1 started=$SECONDS result=passed
  shift
  printf '\n=== %s\n' "$name"
  "$@" || result=FAILED
  step_results+=("$(printf '%-10s %-6s %5d s' "$name" "$result" $((SECONDS - started)))")
  [ "$result" = passed ]
}

print_step_results() {
  printf '\n=== ended after %d s\n' "$SECONDS"
  printf '%s\n' "${step_results[@]}"
}

trap print_step_results EXIT
trap 'exit 130' INT
