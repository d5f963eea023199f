# shellcheck shell=bash
# Runs ./test broker on a machine that is busy or stalls. The first run that fails ends the check; its logs stay in artifacts/tests.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long steady-pauses [--times N] [--built]
# Runs the tests N times (3 by default). Every 5 to 15 s it pauses their processes for up to 3 s: all of them, or a random half.
# The last run also has two busy loops beside it.
steady_pauses() {
  local times=3 built='' run tests
  read_options --times --built "$@"
  [[ $times =~ ^[1-9][0-9]*$ ]] || usage
  require mosquitto mosquitto_sub openssl ps
  [ -n "$built" ] || build FlameEdge.sln
  for run in $(seq "$times"); do
    if [ "$run" = "$times" ]; then
      while :; do :; done &
      while :; do :; done &
    fi
    FLAMEEDGE_BUILT=yes bash test broker &
    tests=$!
    pause_at_random "$tests"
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
