# shellcheck shell=bash
# Runs ./test broker on a machine that is busy or stalls. The first run that fails ends the check; its logs stay in artifacts/tests.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long steady-busy [--times N] [--built]
# Runs the tests N times (3 by default) beside two busy loops.
steady_busy() {
  local times=3 built=''
  prepare_runs "$@"
  while :; do :; done &
  while :; do :; done &
  repeat_runs true
}

# ./test long steady-pauses [--times N] [--built]
# Runs the tests N times (3 by default). Every 5 to 15 s it pauses their processes for up to 3 s: all of them, or a random half.
steady_pauses() {
  local times=3 built=''
  prepare_runs "$@"
  repeat_runs pause_at_random
}

prepare_runs() {
  read_options --times --built "$@"
  [[ $times =~ ^[1-9][0-9]*$ ]] || usage
  require mosquitto mosquitto_sub openssl ps
  [ -n "$built" ] || build FlameEdge.sln
}

# repeat_runs COMMAND: the command runs beside each run, and gets its process id.
repeat_runs() {
  local run tests
  for run in $(seq "$times"); do
    FLAMEEDGE_BUILT=yes bash test broker &
    tests=$!
    "$1" "$tests"
    wait "$tests" || fail "Run $run of $times has failed."
  done
}

pause_at_random() {
  local paused
  while sleep $((5 + RANDOM % 11)) && kill -0 "$1" 2>/dev/null; do
    mapfile -t paused < <(descendants "$1" | shuf | sed -n "1~$((1 + RANDOM % 2))p")
    (
      # An interrupt must leave no process paused.
      trap '' INT TERM HUP
      kill -STOP "${paused[@]}"
      sleep "$((1 + RANDOM % 3000))e-3"
      kill -CONT "${paused[@]}"
    ) 2>/dev/null
  done
}

descendants() {
  ps -eo pid=,ppid= | awk -v top="$1" '
    { parent[$1] = $2 }
    END {
      for (process in parent) {
        for (above = parent[process]; above in parent && above != top; ) above = parent[above]
        if (above == top) print process
      }
    }'
}
