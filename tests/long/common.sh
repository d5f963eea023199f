# shellcheck shell=bash
# What the long tests share: options, a temporary folder, a broker and reports. They start in the root of the repository.
# shellcheck disable=SC2034 # The other files of this folder use these variables.

# shellcheck source=tests/long/builds.sh
. tests/long/builds.sh

export PATH=$PATH:/usr/sbin
root=$PWD
shared=$(realpath -m "${FLAMEEDGE_DATA:-../shared}")

released_commits=(6f28c15 59fe7813 7779a861 3d9c7400 47035ed8 3bb77835 f62a8d4f b2d5782f 7e1fb30c)

# Programs, relative to a built checkout.
tool_dll=src/FlameEdge.Cli/bin/Release/net11.0/flame-edge.dll
agent_dll=src/FlameEdge.Agent/bin/Release/net11.0/flame-edge-agent.dll
benchmarks_dll=tests/FlameEdge.Benchmarks/bin/Release/net11.0/FlameEdge.Benchmarks.dll

# run_row NAME [ARGUMENT…]: the row gets the temporary folder $work. Its background jobs end with it.
run_row() {
  row_name=$1
  commit=$(describe_commit)
  work=$(mktemp -d) || exit 1
  trap clean_up EXIT
  "${row_name//-/_}" "${@:2}"
}

clean_up() {
  local running
  mapfile -t running < <(jobs -p)
  kill "${running[@]}" 2>/dev/null || true
  wait 2>/dev/null
  rm -rf "$work"
}

fail() {
  echo "$1" >&2
  exit 1
}

# Prints the comment above the row's function.
usage() {
  awk -v start="${row_name//-/_}() {" '
    $0 == start { printf "%s", help; exit }
    { help = /^# / ? help substr($0, 3) "\n" : "" }' "$root"/tests/long/*.sh >&2
  exit 2
}

# read_options 'OPTIONS' 'FLAGS' ARGUMENT…: --some-name sets the variable some_name to the next argument, or to 1 if it is a flag.
read_options() {
  local options=" $1 " flags=" $2 " variable
  shift 2
  while [ $# -gt 0 ]; do
    [[ $1 =~ ^--([a-z-]+)$ ]] || usage
    variable=${BASH_REMATCH[1]//-/_}
    if [[ $options = *" $1 "* ]]; then
      [ -n "${2+given}" ] || fail "$1 needs a value."
      printf -v "$variable" %s "$2"
      shift
    elif [[ $flags = *" $1 "* ]]; then
      printf -v "$variable" 1
    else
      usage
    fi
    shift
  done
}

require() {
  local command
  for command in "$@"; do
    command -v "$command" >/dev/null || fail "$command is not installed. Run: ./test setup release"
  done
}

# ./test release counts this exit code as skipped.
require_data() {
  [ ! -d "$shared/data" ] || return 0
  echo "The reference data is missing. Set FLAMEEDGE_DATA to its folder." >&2
  exit 77
}

allow_many_connections() {
  ulimit -n 8192 || fail "8192 open files are needed: ulimit -n 8192"
}

# run_tests PROJECT [OPTION…]: PROJECT is what follows "tests/FlameEdge.". Fails also if a test is skipped, or if none has run.
run_tests() {
  dotnet "tests/FlameEdge.$1/bin/Release/net11.0/FlameEdge.$1.dll" -noColor -failSkips -result-xml "$work/tests.xml" "${@:2}" || return
  grep -q ' result="Pass"' "$work/tests.xml" || fail "No test of FlameEdge.$1 matches: ${*:2}"
}

run_explicit() {
  run_tests "$1" -explicit only "${@:2}"
}

run_benchmark() {
  dotnet "$root/$benchmarks_dll" "$@"
}

random_port() {
  echo $((20000 + RANDOM % 10000))
}

# start_broker PORT [SETTING…]: starts mosquitto on loopback, and sets $port, $url and $broker_pid. Its log is $work/broker.log.
start_broker() {
  port=$1
  url=mqtt://127.0.0.1:$port
  printf '%s\n' "listener $port 127.0.0.1" 'allow_anonymous true' "${@:2}" >"$work/broker.conf"
  restart_broker
  sleep 1
}

# Starts the broker after it has ended, with a new log.
restart_broker() {
  mosquitto -c "$work/broker.conf" >"$work/broker.log" 2>&1 &
  broker_pid=$!
}

# stop SIGNAL PID…: waits until the processes have ended.
stop() {
  kill "-$1" "${@:2}"
  wait "${@:2}" 2>/dev/null || true
}

# agents_are_ready TOOL COUNT
agents_are_ready() {
  [ "$(dotnet "$1" fleet list --broker "$url" --format json | jq '[.[] | select(.condition == "ready")] | length')" = "$2" ]
}

median() {
  sort -n | awk '{ value[NR] = $1 } END { print value[int((NR + 1) / 2)] }'
}

resident_bytes() {
  awk '/^VmRSS/ { print $2 * 1024 }' "/proc/$1/status"
}

megabytes() {
  awk -v bytes="$1" 'BEGIN { printf "%.1f", bytes / 1e6 }'
}

# milliseconds FROM TO: both are in seconds.
milliseconds() {
  awk -v from="$1" -v to="$2" 'BEGIN { printf "%.0f\n", (to - from) * 1000 }'
}

# verdict VALUE LIMIT
verdict() {
  awk -v value="$1" -v limit="$2" 'BEGIN { print value + 0 <= limit + 0 ? "met" : "missed" }'
}

load_average() {
  cut -d' ' -f1 /proc/loadavg
}

broker_version() {
  mosquitto -h | head -1
}

table_row() {
  local cell
  for cell in "$@"; do
    printf '| %s' "${cell:+$cell }"
  done
  echo '|'
}

describe_commit() {
  local changes
  changes=$(git status --porcelain -uno -- src tests 2>/dev/null)
  echo "$(git rev-parse --short HEAD 2>/dev/null)${changes:+ with changes}"
}

# report_origin [ARGUMENTS]: the command, the date and the commit of a report.
report_origin() {
  echo "\`./test long $row_name${1:+ $1}\` on $(date -u +%F), commit $commit"
}

# write_report NAME [KEY=VALUE…]: fills in tests/long/reports/NAME.md and writes artifacts/reports/NAME.md.
# {{KEY}} stands for its value. {{origin}}, {{cores}} and {{processor}} always exist; arguments=… appears in the origin.
# A line {{< FILE}} stands for a file in $work, or in the repository if the name has a slash.
write_report() {
  local pair line
  local -A values=([cores]=$(nproc) [processor]=$(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -1))
  for pair in "${@:2}"; do
    values[${pair%%=*}]=${pair#*=}
  done
  values[origin]=$(report_origin "${values[arguments]:-}")

  while IFS= read -r line; do
    if [[ $line =~ ^\{\{\<\ (.*/.*)\}\}$ ]]; then
      cat "$root/${BASH_REMATCH[1]}"
    elif [[ $line =~ ^\{\{\<\ (.*)\}\}$ ]]; then
      cat "$work/${BASH_REMATCH[1]}"
    else
      while [[ $line =~ \{\{([a-z_]+)\}\}(.*) ]]; do
        printf %s "${line%%"${BASH_REMATCH[0]}"}" "${values[${BASH_REMATCH[1]}]}"
        line=${BASH_REMATCH[2]}
      done
      printf '%s\n' "$line"
    fi
  done <"$root/tests/long/reports/$1.md" >"$work/report.md"
  mkdir -p "$root/artifacts/reports"
  cp "$work/report.md" "$root/artifacts/reports/$1.md"
}

# Prints the report that was written last.
show_report() {
  cat "$work/report.md"
}
