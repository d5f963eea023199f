# shellcheck shell=bash
# How fast models travel, on good lines and on bad ones, and what parsers do with odd bytes. All rows but fuzz need mosquitto.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

floor_script=$root/tests/tools/round-floor.sh

# ./test long round-figures [--rounds N] [--huge] [--only PART] [--program PATH] [--other PATH]
# Counts N rounds of each case (5 by default). --huge adds 40 MB × 50, 400 MB × 2 and 1 GB × 2.
# PART is rounds, disk, codecs, crowds or kill. The part disk counts flushes with strace, and takes turns with the worker of --other.
# PATH is a published tests/FlameEdge.RoundWorker; without it one is published.
# State and the floor's files are under artifacts, on the disk of the checkout, or in FLAMEEDGE_ROUNDS_FOLDER.
# As root it measures in its own network namespace, so that no other program's bytes are counted. Needs the clients of mosquitto.
# Writes artifacts/reports/rounds.md. Fails if a case was not played. A missed target only appears in the report.
round_figures() {
  local rounds=5 huge='' only='' program='' other='' failed=0 isolated=() before after
  read_options '--rounds --only --program --other' --huge "$@"
  require mosquitto mosquitto_sub strace
  allow_many_connections
  [ -n "$program" ] || publish_native tests/FlameEdge.RoundWorker linux-x64 "$work/native" || exit 1
  program=$(realpath "${program:-$work/native/round-worker}")
  build tests/FlameEdge.Benchmarks
  if unshare -n true 2>/dev/null && command -v ip >/dev/null; then
    isolated=(unshare -n bash -c 'ip link set lo up && exec "$@"' bash)
  fi

  before=$(cut -d' ' -f1-3 /proc/loadavg)
  play_parts
  after=$(cut -d' ' -f1-3 /proc/loadavg)
  round_targets >"$work/targets"
  round_sections >"$work/sections"
  write_report rounds rounds="$rounds" before="$before" after="$after" broker="$(broker_version)" \
    disk="$(df --output=fstype "${FLAMEEDGE_ROUNDS_FOLDER:-artifacts}" | tail -n 1)"
  sed -n '/^## Targets/,/^## Float32/p' artifacts/reports/rounds.md
  return "$failed"
}

play_parts() {
  touch "$work"/{rounds,disk,huge,codecs,crowds,trees,kill}
  if [ "${only:-rounds}" = rounds ]; then
    play rounds rounds "$program" "$floor_script" "$rounds" 0.1x2 0.1x10 0.1x50 4x2 4x10 4x50 40x2 40x10 4x10/2 40x10/2
    [ -z "$huge" ] || play huge rounds "$program" "$floor_script" 1 40x50 400x2 1000x2
  fi
  if [ "${only:-disk}" = disk ]; then
    play_disk 0.1x10 100 20
    play_disk 4x10 10 4
    play_disk 40x10 3 2
  fi
  if [ "${only:-codecs}" = codecs ]; then
    play codecs rounds "$program" "$floor_script" "$rounds" 4x10:float16 40x10:float16 4x10:int8 40x10:int8 40x10:top-k
  fi
  if [ "${only:-crowds}" = crowds ]; then
    play crowds rounds "$program" '' "$rounds" 0.01x125@4 0.01x250@4 0.01x500@4 0.01x1000@4
    play trees rounds "$program" '' "$rounds" 0.01x125/5@4 0.01x250/10@4 0.01x500/20@4 0.01x1000/40@4
  fi
  if [ "${only:-kill}" = kill ]; then
    play kill rounds-killed "$program" "$rounds" 40x10
  fi
}

# play PART ARGUMENT…: shows the rows of a benchmark as they come, and keeps them in $work/PART.
play() {
  "${isolated[@]}" dotnet "$benchmarks_dll" "${@:2}" | tee "$work/$1"
  if [ "${PIPESTATUS[0]}" != 0 ]; then
    echo "$1: not every case was played"
    failed=1
  fi
}

# play_disk CASE ROUNDS TRACED: each worker plays three turns of ROUNDS, and the middle turn counts.
# Two more runs differ by TRACED rounds, so the flushes of the start and the end cancel out.
play_disk() {
  local name flushes
  rm -f "$work"/turns-*
  for _ in 1 2 3; do
    for name in program ${other:+other}; do
      play turn rounds "${!name}" '' "$2" "$1"
      cat "$work/turn" >>"$work/turns-$name"
    done
  done
  for name in program ${other:+other}; do
    flushes=$((($(count_flushes "${!name}" "$1" $(($3 + 1))) - $(count_flushes "${!name}" "$1" 1)) / $3))
    sort -t'|' -k3n "$work/turns-$name" | sed -n "2s/^/| ${name/program/this} | $flushes /p" >>"$work/disk"
  done
}

# count_flushes WORKER CASE ROUNDS
count_flushes() {
  strace -f -qq --seccomp-bpf -e trace=fsync,fdatasync -o "$work/flushes" dotnet "$benchmarks_dll" rounds "$1" '' "$3" "$2" >/dev/null &&
    grep -c 'sync(' "$work/flushes"
}

round_targets() {
  target_row '40 MB × 10, float32: round over floor' rounds '40 MB × 10' 4 1.3
  target_row '4 MB × 10' rounds '4 MB × 10' 4 0.85
  target_row 'CPU of all workers per round, 4 MB × 10' rounds '4 MB × 10' 6 0.22 ' s'
  target_row '0.1 MB × 10' rounds '0.1 MB × 10' 4 0.3
  target_row '40 MB × 10, float16' codecs '40 MB × 10, float16' 4 0.8
  target_row '40 MB × 10, int8' codecs '40 MB × 10, int8' 4 0.5
  target_row "aggregator's CPU per float32 round, 40 MB × 10" rounds '40 MB × 10' 5 1.0 ' s'
  target_row 'bytes on the loopback over (3N+1)·M, 40 MB × 10' rounds '40 MB × 10' 9 1.02
  target_row "aggregator's peak memory, 40 MB × 10 (60 MB + 4 models)" rounds '40 MB × 10' 10 220 ' MB'
  target_row "aggregator's peak memory, 40 MB × 50" huge '40 MB × 50' 10 220 ' MB'
  target_row "trainer's peak memory, 40 MB (60 MB + 3 models)" rounds '40 MB × 10' 11 180 ' MB'
  target_row 'sent again after the broker was killed, share of the uploads' kill '40 MB × 10' 5 10 ' %'
}

# target_row WHAT PART CASE COLUMN LIMIT [UNIT]
target_row() {
  local value limit=$5 unit=${6:-}
  value=$(awk -F' \\| ' -v name="| $3" -v column="$4" '$1 == name { print $column; exit }' "$work/$2" | tr -d %)
  if [ -n "$value" ]; then
    table_row "$1" "$value$unit" "$limit$unit" "$(verdict "$value" "$limit")"
  else
    table_row "$1" 'not measured' "$limit$unit" ''
  fi
}

round_sections() {
  section float32 rounds '1 2 3 4 5 6 7 8 9 10 11'
  section disk disk '3 1 4 2 16'
  section huge huge '1 2 3 4 5 6 7 8 9 10 11'
  section codecs codecs '1 2 3 4 5 6 7 8 10 11'
  [ ! -s "$work/crowds" ] || cat "$work/trees" >>"$work/crowds"
  section crowds crowds '1 2 5 6 7 8 13 10 11 12'
  section kill kill '1 2 3 4 5 6 7'
}

# section HEAD PART COLUMNS: the text of tests/long/reports/rounds/HEAD.md and these columns of a part, if it was played.
section() {
  [ -s "$work/$2" ] || return 0
  echo
  cat "tests/long/reports/rounds/$1.md"
  sed 's/^| //; s/ |$//' "$work/$2" | awk -F' \\| ' -v columns="$3" '{
    count = split(columns, at, " ")
    for (i = 1; i <= count; i++) printf "| %s ", $at[i]
    print "|" }'
}

# ./test long line-figures [--bytes N] [--seeds "N …"] [--agents N] [--outages "SECONDS …"]
# The defaults are a model of 1,000,000 bytes, the seeds 1 2 3, 500 agents, and outages of 1 and 30 s. Takes about ten minutes.
# Needs python3, and root for network namespaces. All traffic stays on this machine.
# Writes artifacts/reports/lines.md. Fails if a target is missed.
line_figures() {
  local bytes=1000000 seeds='1 2 3' agents=500 outages='1 30' load
  read_options '--bytes --seeds --agents --outages' '' "$@"
  require mosquitto python3
  unshare -n true 2>/dev/null || fail "A network namespace cannot be made: run as root."
  allow_many_connections
  build tests/FlameEdge.Benchmarks
  load=$(load_average)
  measure_lines
  measure_outages
  line_targets >"$work/targets"
  write_report lines arguments="$*" load="$load" broker="$(broker_version)" agents="$agents" \
    congestion="$(cat /proc/sys/net/ipv4/tcp_congestion_control)"
  show_report
  ! grep -q missed "$work/targets"
}

# Each seed has its own line, and all lines run at the same time.
measure_lines() {
  local seed lines=() benchmarks="dotnet $root/$benchmarks_dll" address=mqtt://10.9.0.2:1883
  printf 'listener 1883 10.9.0.2\nallow_anonymous true\nmax_queued_messages 1000000\n' >"$work/line.conf"
  printf 'mosquitto -c "%s" >/dev/null 2>&1 &\nsleep 1\nexec %s line-hub %s\n' "$work/line.conf" "$benchmarks" "$address" >"$work/far.sh"
  for seed in $seeds; do
    copy_then_send_model "$seed" &
    lines+=($!)
  done
  wait "${lines[@]}"
  for seed in $seeds; do
    awk -v seed="$seed" -v ratios="$work/ratios" '
      $1 == "copy" { copy = $2 }
      $1 == "up" { up = $2 }
      $1 == "down" { down = $2 }
      $1 == "up" || $1 == "down" { lost += $3 }
      $1 == "line" { given = $2 + $3 }
      END {
        printf "| %s | %.0f s | %.0f s, %.2f × | %.0f s, %.2f × | ", seed, copy, up, up / copy, down, down / copy
        printf "%.2f MB | %d |\n", given / 1e6, lost
        printf "%.2f %d\n%.2f %d\n", up / copy, lost, down / copy, lost >> ratios
      }' "$work/copy$seed" "$work/model$seed"
  done >"$work/lines"
}

copy_then_send_model() {
  local relay=(unshare -n python3 "$root/tests/tools/line-relay.py" 0.05 "$1")
  "${relay[@]}" copy "$bytes" >"$work/copy$1"
  "${relay[@]}" run "sh $work/far.sh" "$benchmarks line-device $address $bytes" >"$work/model$1" 2>"$work/errors$1"
}

# The sessions are like those of agents. The broker is killed, stays away, and comes back empty.
measure_outages() {
  local storm outage
  start_broker "$(random_port)" 'max_queued_messages 1000000' 'log_type notice'
  dotnet "$benchmarks_dll" storm "$url" "$agents" >"$work/storm" 2>&1 &
  storm=$!
  until grep -q connected "$work/storm"; do
    kill -0 "$storm" 2>/dev/null || fail "$(cat "$work/storm")"
    sleep 0.2
  done
  for outage in $outages; do
    # A session does not count a connection as stable if it ends sooner.
    sleep 12
    stop KILL "$broker_pid"
    : >"$work/broker.log"
    sleep "$outage"
    restart_broker
    measure_return "$outage" >>"$work/returns"
  done
  stop TERM "$storm"
}

# Prints the outage, the seconds until all connections are back, and the connects of the busiest second.
measure_return() {
  for _ in $(seq 60); do
    [ "$(grep -c 'New client connected' "$work/broker.log")" -lt $((2 * agents)) ] || break
    sleep 0.5
  done
  awk -F: -v outage="$1" -v wanted=$((2 * agents)) '
    !begun { begun = $1 }
    /New client connected/ {
      back++
      last = $1
      if (++connects[$1] > busiest) busiest = connects[$1]
    }
    END { print outage, (back >= wanted ? last - begun + 1 : 999), busiest + 0 }' "$work/broker.log"
}

line_targets() {
  local outage seconds busiest line='12 KB/s, 600 ms there and back, 5 % of packets lost'
  line_target "a model of $bytes bytes at $line: slowest, beside a plain TCP copy" \
    "$(sort -rn "$work/ratios" | awk 'NR == 1 { print $1 }')" × 1.3
  line_target 'connections lost meanwhile' "$(awk '{ lost += $2 } END { print lost / 2 }' "$work/ratios")" '' 0
  while read -r outage seconds busiest; do
    line_target "$((2 * agents)) connections after an outage of $outage s: until all are back" "$seconds" s 15
    line_target 'the same: connects in the busiest second' "$busiest" '' 200
  done <"$work/returns"
}

# line_target WHAT VALUE UNIT LIMIT
line_target() {
  table_row "$1" "$2 $3" "$4 $3" "$(verdict "$2" "$4")"
}

# ./test long fuzz [SECONDS [TARGET…]]
# Fuzzes the parsers of each target for SECONDS in all, on one core; the default is 180. Then it runs the kept inputs again.
# The targets are packets, codecs, canoe, state, notices, settings, data, bursts, history, samples, media, onnx and weights.
# Only a run of all writes artifacts/reports/fuzz.md.
# The inputs stay in FUZZ_FOLDER, by default artifacts/fuzz, and the next run starts from them.
# With 0 seconds, it only runs those again: use this after a mend.
# Fails if an input gives a finding. The folder "open" of its parser then has the input and the exception.
fuzz() {
  local seconds=${1:-180} targets=("${@:2}") target kind shares number folder code=0
  local built=tests/FlameEdge.Fuzzing/bin/Release/net11.0
  [[ $seconds =~ ^[0-9]+$ ]] || usage
  require afl-fuzz
  build tests/FlameEdge.Fuzzing
  for kind in plain edges blocks; do
    cp -r "$built" "$work/$kind"
    [ $kind = plain ] || fuzz_step plain instrument "$work/$kind" $kind || exit 1
  done
  [ ${#targets[@]} -gt 0 ] || mapfile -t targets < <(fuzz_step plain targets)
  for target in "${targets[@]}"; do
    fuzz_step plain targets | grep -qxF -- "$target" || usage
  done

  # Limits of 2 GiB for .NET and 6 GiB for the whole process keep the machine usable.
  ulimit -d $((6 << 20))
  export DOTNET_GCHeapHardLimit=0x80000000 DOTNET_PROCESSOR_COUNT=1
  for target in "${targets[@]}"; do
    mapfile -t shares < <(fuzz_step plain shares "$target" "$seconds")
    for number in "${!shares[@]}"; do
      folder=${FUZZ_FOLDER:-artifacts/fuzz}/$target-$number
      [ "$seconds" = 0 ] || fuzz_parser "$target" "$number" "$folder" "${shares[number]}"
      replay_parser "$target" "$number" "$folder" || code=1
    done
  done
  [ $# -gt 1 ] || write_report fuzz arguments="${1:-}" afl="$(afl-fuzz -h | grep -om1 'afl-fuzz++[0-9a-z.]*' | cut -d+ -f3)"
  return $code
}

# fuzz_step COPY ARGUMENT…
fuzz_step() {
  "$work/$1/FlameEdge.Fuzzing" "${@:2}"
}

# fuzz_parser TARGET NUMBER FOLDER SECONDS: AFL++ ends a process that hangs for a minute. ParserRun finds the slow inputs.
fuzz_parser() {
  keep_inputs "$3/seeds" "$3"/afl/default/queue/id*
  keep_inputs "$3/stops" "$3"/afl/default/{crashes,hangs}/id*
  rm -rf "${3:?}"/{afl,scratch} "$3"/seeds/*.{seed,edit}
  fuzz_step plain seed "${@:1:3}" || exit 1
  echo "$commit | $4" >"$3/origin"
  # These switches leave the settings of the system as they are, and let AFL++ accept a program that it has not compiled.
  # SharpFuzz passes the command line to dotnet to start its child, so that line must name the assembly.
  AFL_SKIP_BIN_CHECK=1 AFL_SKIP_CPUFREQ=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1 AFL_NO_AFFINITY=1 AFL_NO_UI=1 AFL_FAST_CAL=1 \
    AFL_FORKSRV_INIT_TMOUT=120000 afl-fuzz -i "$3/seeds" -o "$3/afl" -x "$3/dictionary" -t 60000 -G 65536 -V "$4" \
    -- dotnet "$work/edges/FlameEdge.Fuzzing.dll" fuzz "${@:1:3}" >"$3/log" 2>&1 || fail "AFL++ has failed: see $3/log"
}

# keep_inputs FOLDER FILE…: names each input by its hash, so that it is kept once.
keep_inputs() {
  local hash input
  mkdir -p "$1"
  printf '%s\0' "${@:2}" | xargs -0 sha256sum 2>/dev/null | while read -r hash input; do
    [ -e "$1/$hash" ] || mv "$input" "$1/$hash"
  done
}

# replay_parser TARGET NUMBER FOLDER: an input that made its process hang or crash gets a process of its own.
replay_parser() {
  local cells input found open
  [ -f "$3/origin" ] || fail "$3 holds no run. Give more than 0 seconds first."
  rm -rf "$3/open"
  mkdir -p "$3/open" "$3/findings"
  cells=$(fuzz_step blocks replay "$@") || fail "The inputs of $3 could not be run again."
  found=$(find "$3/findings" -name '*.input' | wc -l)
  for input in "$3"/afl/default/{crashes,hangs}/id* "$3"/stops/*; do
    [ -f "$input" ] || continue
    found=$((found + 1))
    timeout 60 "$work/plain/FlameEdge.Fuzzing" try "$@" "$input" || cp "$3/tried.content" "$3/open/stop-$found.content"
  done
  open=$(find "$3/open" -name '*.content' | wc -l)
  table_row "$1" "$cells" "$(cat "$3/origin")" "$found" "$open" | tee -a "$work/table"
  [ "$open" = 0 ]
}
