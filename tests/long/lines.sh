# shellcheck shell=bash
# Whole jobs of the agent at mosquitto, on slow lines and on fast ones. Each job has an aggregator and three trainers.
# Logs and state stay in artifacts/lines until the row runs again. With FLAMEEDGE_BUILT=1, the rows use the build that is there.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# The last release that repeats whole bodies.
lines_release=f62a8d4f
# Bytes a second of tests/tools/line-relay.py.
slow_rate=12000

# ./test long slow-rounds [--kilobytes "N …"] [--only clean|lossy] [--seed N]
# Plays four rounds with one gateway behind 12 kB/s, for models of 30, 100, 204 and 250 kB. Takes about eight minutes.
# The clean line has no delay. The lossy one has a round trip of 600 ms, and loses 2 % of the IP packets.
# Needs python3, and root for network namespaces. All traffic stays on this machine. Writes artifacts/reports/slow-rounds.md.
# Fails if a job does not count the gateway in each round, or a round on the clean line takes over 1.25 × bytes ÷ rate + 2 s.
slow_rounds() {
  local kilobytes='30 100 204 250' only='' seed=1 load
  read_options '--kilobytes --only --seed' '' "$@"
  [[ $kilobytes =~ ^[1-9][0-9\ ]*$ && $only =~ ^(clean|lossy|)$ && $seed =~ ^[0-9]+$ ]] || usage
  require mosquitto python3 jq ip
  unshare -n true 2>/dev/null || fail "A network namespace cannot be made: run as root."
  prepare_jobs
  load=$(load_average)
  touch "$work"/{clean,lossy}
  [ "$only" = lossy ] || play_line clean 0 0
  [ "$only" = clean ] || play_line lossy 0.6 0.02
  write_report slow-rounds arguments="$*" load="$load" broker="$(broker_version)" \
    congestion="$(cat /proc/sys/net/ipv4/tcp_congestion_control)"
  show_report
  ! grep -qE 'missed|failed' "$work"/{clean,lossy} || fail "The logs are in $logs."
}

prepare_jobs() {
  [ -n "${FLAMEEDGE_BUILT:-}" ] || build src/FlameEdge.Cli
  logs=$root/artifacts/lines/$row_name
  rm -rf "$logs"
  mkdir -p "$logs"
  write_rows 1 240 >"$logs/rows.csv"
  write_rows 2 100 >"$logs/test.csv"
}

# write_rows SEED COUNT: 32 features. Each is higher by 1 in a worn machine, within noise of ±1.
write_rows() {
  awk -v seed="$1" -v count="$2" 'BEGIN {
    srand(seed)
    for (column = 0; column < 32; column++) printf "f%d,", column
    print "state"
    for (row = 0; row < count; row++) {
      for (column = 0; column < 32; column++) printf "%.2f,", row % 2 - 1.5 + 2 * rand()
      print row % 2 ? "worn" : "ok"
    }
  }'
}

# A hidden unit has 35 values of four bytes: 32 inputs, a bias and two outputs.
hidden_units() {
  echo $((($1 * 1000 + 70) / 140))
}

# write_job NAME KILOBYTES ROUNDS: makes the job's folder, and sets $folder. ROUNDS are the keys of the section "rounds".
write_job() {
  folder=$logs/$1
  mkdir "$folder"
  jq -n "{ $3 }" | jq --arg name "$1" --argjson hidden "$(hidden_units "$2")" '{
    job: $name,
    topology: {
      roles: [{ name: "trainer", isDataConsumer: true }, { name: "aggregator" }],
      channels: [{ name: "parameters", pair: ["trainer", "aggregator"] }]
    },
    datasets: [
      { name: "rows", path: "../rows.csv", label: "state", partition: { kind: "blocks", parts: 3 } },
      { name: "test", path: "../test.csv", label: "state" }
    ],
    evaluation: "test",
    model: { kind: "mlp", hidden: [$hidden] },
    training: { learningRate: 0.005 },
    rounds: .
  }' >"$folder/job.json"
}

# workers_command CHECKOUT BROKER NAME WORKER…: sets $command to one process with these workers. Its results go to $folder/NAME.
# The limit only ends a job that hangs.
workers_command() {
  local worker
  command=(timeout --foreground 600 dotnet "$1/$agent_dll" run "$folder/job.json" --broker "$2" --out "$folder/$3")
  for worker in "${@:4}"; do
    command+=(--worker "$worker")
  done
}

# start_workers CHECKOUT BROKER NAME WORKER…: $! is their process.
start_workers() {
  local command
  workers_command "$@"
  "${command[@]}" >"$folder/$3.log" 2>&1 &
}

# counts_gateway ROUNDS: true if the job has completed with this many rounds, and each has the update of trainer_0.
counts_gateway() {
  jq -e --argjson rounds "$1" '.state == "completed" and (.rounds | length) == $rounds
    and all(.rounds[]; any(.verdicts[]; .worker == "trainer_0" and .verdict == "counted"))' "$folder/hub/result.json" >/dev/null 2>&1
}

# play_line NAME ROUND_TRIP LOSS: each size has its own line and broker, and all run at the same time.
play_line() {
  local size folder
  for size in $kilobytes; do
    # The deadline allows twice the line's time, and 30 s more.
    write_job "$1-$size" "$size" "count: 4, deadline: \"$((4 * size * 1000 / slow_rate + 30))s\""
    start_behind_line "$2" "$3"
  done
  wait
  for size in $kilobytes; do
    folder=$logs/$1-$size
    describe_rounds "$1" "$size"
  done >"$work/$1"
}

# start_behind_line ROUND_TRIP LOSS: the gateway is at the far end. The line stays until the other workers have ended.
start_behind_line() {
  local command gateway hub address=mqtt://10.9.0.1:1883
  printf 'listener 1883 10.9.0.1\nallow_anonymous true\n' >"$folder/broker.conf"
  workers_command "$root" "$address" gateway trainer_0
  gateway="exec ${command[*]@Q} >gateway.log 2>&1"
  workers_command "$root" "$address" hub aggregator_0 trainer_1 trainer_2
  hub="mosquitto -c broker.conf >broker.log 2>&1 & ${command[*]@Q} >hub.log 2>&1; kill \$!"
  LINE_ROUND_TRIP=$1 env -C "$folder" unshare -n python3 "$root/tests/tools/line-relay.py" "$2" "$seed" run "$gateway" "$hub" \
    >"$folder/line.log" 2>&1 &
}

# describe_rounds LINE KILOBYTES: prints a row of the report.
describe_rounds() {
  local bytes seconds
  if ! counts_gateway 4; then
    table_row "$2 kB" '' "$(jq -r '[.rounds[].seconds | round] | join(", ")' "$folder/hub/result.json")" '' '' '' failed
    return
  fi
  bytes=$(stat -c %s "$folder/hub/model.parameters")
  seconds=$(jq -r '[.rounds[].seconds] | join(" ")' "$folder/hub/result.json")
  awk -v line="$1" -v size="$2" -v bytes="$bytes" -v rate="$slow_rate" -v seconds="$seconds" '$1 == "line" {
    least = 2 * bytes / rate
    rounds = split(seconds, took, " ")
    verdict = line == "clean" ? "met" : "completed"
    for (round = 1; round <= rounds; round++) {
      times = times sprintf("%s%.1f", round > 1 ? ", " : "", took[round])
      ratios = ratios sprintf("%s%.2f", round > 1 ? ", " : "", took[round] / least)
      if (line == "clean" && took[round] > 1.25 * least + 2) verdict = "missed"
    }
    needed = rounds * bytes
    printf "| %d kB | %.1f | %s | %s | ", size, least, times, ratios
    printf "%.0f kB, %.2f × | %.0f kB, %.2f × | %s |\n", $2 / 1000, $2 / needed, $3 / 1000, $3 / needed, verdict
  }' "$folder/line.log" | grep . || table_row "$2 kB" '' '' '' '' '' 'the line has failed'
}

# ./test long fast-rounds [--base BASE] [--pairs N]
# Plays jobs of 1 kB, 100 kB and 2 MB on loopback, in turns with today's agent and that of f62a8d4f. The default is seven pairs.
# Takes about three minutes, and needs a quiet machine. PORT sets the broker's port. Writes artifacts/reports/fast-rounds.md.
# BASE is a built checkout of f62a8d4f; without it, one is built. Fails if the median of a size's ratios is above 1.05.
fast_rounds() {
  local base='' pairs=7 load
  read_options '--base --pairs' '' "$@"
  [[ $pairs =~ ^[1-9][0-9]*$ ]] || usage
  require mosquitto jq
  use_base
  prepare_jobs
  # Otherwise the broker holds small packets back for 40 ms, which would hide a difference.
  start_broker "${PORT:-$(random_port)}" 'set_tcp_nodelay true'
  load=$(load_average)
  compare_rounds 1 100
  compare_rounds 100 60
  compare_rounds 2000 10
  write_report fast-rounds arguments="$*" load="$load" broker="$(broker_version)" pairs="$pairs" release="$lines_release"
  show_report
  ! grep -q missed "$work/sizes"
}

use_base() {
  [ -n "$base" ] || use_release "$lines_release"
  base=$(realpath "${base:-$builds/$lines_release}") || exit 1
  [ -f "$base/$agent_dll" ] || fail "$base has no built agent. Build src/FlameEdge.Cli there with -c Release."
}

# compare_rounds KILOBYTES ROUNDS: the two versions take turns at being first.
compare_rounds() {
  local pair version order=(root base) ratio
  for pair in $(seq "$pairs"); do
    for version in "${order[@]}"; do
      time_rounds "$version-$1-$pair" "${!version}" "$1" "$2" >>"$work/$version-$1"
    done
    order=("${order[1]}" "${order[0]}")
  done
  paste "$work"/{root,base}-"$1" | awk '{ printf "%.3f\n", $1 / $2 }' | sort -n >"$work/ratios"
  ratio=$(median <"$work/ratios")
  table_row "$1 kB" "$2" "$(median <"$work/base-$1") ms" "$(median <"$work/root-$1") ms" "$ratio" \
    "$(head -1 "$work/ratios") to $(tail -1 "$work/ratios")" "$(verdict "$ratio" 1.05)" >>"$work/sizes"
}

# time_rounds NAME CHECKOUT KILOBYTES ROUNDS: prints the mean milliseconds of a round, without the first.
# The clock is outside the programs, so both versions count the same work, also that between two rounds.
time_rounds() {
  local folder command trainers line ends=()
  write_job "$1" "$3" "count: $4"
  start_workers "$2" "$url" trainers trainer_0 trainer_1 trainer_2
  trainers=$!
  workers_command "$2" "$url" hub aggregator_0
  while IFS= read -r line; do
    [[ ! $line =~ round\ [0-9]+/$4\  ]] || ends+=("${EPOCHREALTIME/[.,]/}")
    echo "$line"
  done < <("${command[@]}" 2>&1) >"$folder/hub.log"
  if ! counts_gateway "$4" || [ ${#ends[@]} != "$4" ] || ! wait "$trainers"; then
    fail "The job has not completed each round once. The logs are in $folder."
  fi
  rm -r "$folder"/{hub,trainers}/state
  awk -v microseconds=$((ends[-1] - ends[0])) -v rounds=$(($4 - 1)) 'BEGIN { printf "%.2f\n", microseconds / rounds / 1000 }'
}
