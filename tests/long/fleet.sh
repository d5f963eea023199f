# shellcheck shell=bash
# What agents and fleets need: time, memory and bytes. All rows need mosquitto and its clients.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long agent-figures [--runs N] [--program PATH]
# Takes the medians of N runs (9 by default). PATH is a native agent; without it one is published.
# Writes artifacts/reports/agent-figures.md. Fails if a target is missed.
agent_figures() {
  local runs=9 program='' run
  read_options '--runs --program' '' "$@"
  require mosquitto mosquitto_sub
  use_agent
  write_small_job
  start_broker "$(random_port)"
  for run in $(seq "$runs"); do
    measure_start "start$run"
  done
  for run in $(seq "$runs"); do
    measure_peak_memory "train$run"
  done
  agent_table >"$work/table"
  write_report agent-figures arguments="--runs $runs" version="$("$program" --version)" load="$(load_average)"
  show_report
  ! grep -q missed "$work/table"
}

# The job is small, so that the figures are those of the program: 200 rows of 16 features, and an MLP of 128 units.
write_small_job() {
  awk 'BEGIN {
    srand(1)
    printf "label"
    for (i = 0; i < 16; i++) printf ",p%d", i
    print ""
    for (row = 0; row < 200; row++) {
      printf "%d", row % 4
      for (i = 0; i < 16; i++) printf ",%.3f", rand() + (i % 4 == row % 4)
      print ""
    } }' >"$work/rows.csv"
  cat >"$work/job.json" <<'JOB'
{ "job": "figures",
  "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true, "datasets": [ "rows" ] }, { "name": "aggregator" } ],
    "channels": [ { "name": "param", "pair": [ "trainer", "aggregator" ] } ] },
  "datasets": [ { "name": "rows", "path": "rows.csv", "label": "label", "classes": 4, "partition": { "kind": "modulo", "parts": 2 } },
                { "name": "test", "path": "rows.csv", "label": "label", "classes": 4 } ],
  "evaluation": "test", "model": { "kind": "mlp", "hidden": [ 128 ] }, "training": { "epochs": 20 }, "rounds": { "count": 20 } }
JOB
}

# start_workers PREFIX NAME OPTION…
start_workers() {
  "$program" run "$work/job.json" --broker "$url" --prefix "$1" "${@:3}" --out "$work/$1-$2" >"$work/$2.log" 2>&1 &
}

# A trainer is ready when its presence is at the broker. By then it has opened its state and loaded the data and the training graph.
measure_start() {
  local listener started device
  mosquitto_sub -p "$port" -t "$1/here/#" -C 1 -F %U >"$work/ready" &
  listener=$!
  sleep 0.3
  started=$EPOCHREALTIME
  start_workers "$1" device --worker trainer_0
  device=$!
  wait "$listener"
  milliseconds "$started" "$(cat "$work/ready")" >>"$work/starts"
  resident_bytes "$device" >>"$work/loaded"
  stop KILL "$device"
}

# The most that a trainer ever has resident, from its start to the end of twenty rounds.
measure_peak_memory() {
  local device kilobytes peak=0
  start_workers "$1" top --worker aggregator_0 --worker trainer_1
  start_workers "$1" device --worker trainer_0
  device=$!
  while read -r _ kilobytes _ < <(grep VmHWM "/proc/$device/status" 2>/dev/null); do
    peak=$kilobytes
    sleep 0.01
  done
  wait "$device" || fail "$(cat "$work/device.log" "$work/top.log")"
  echo $((peak * 1024)) >>"$work/peaks"
}

agent_table() {
  local size all start loaded
  size=$(stat -c %s "$program")
  all=$(find "$(dirname "$program")" -type f -printf '%s\n' | awk '{ sum += $1 } END { print sum }')
  start=$(median <"$work/starts")
  loaded=$(median <"$work/loaded")
  table_row executable "$(megabytes "$size") MB" '' '' ''
  table_row 'with its library' "$(megabytes "$all") MB" '' '' ''
  table_row 'start to ready, median' "$start ms" "$(sort -n "$work/starts" | xargs) ms" '150 ms' "$(verdict "$start" 150)"
  table_row 'resident with the model loaded, median' "$(megabytes "$loaded") MB" "$(all_megabytes loaded)" '60 MB' \
    "$(verdict "$loaded" 60000000)"
  table_row 'most ever resident while training, median' "$(megabytes "$(median <"$work/peaks")") MB" "$(all_megabytes peaks)" '' ''
}

all_megabytes() {
  sort -n "$work/$1" | awk '{ printf "%.1f ", $1 / 1e6 } END { print "MB" }'
}

# ./test long fleet-figures [--runs N] [--program PATH] [--agents N] [--rounds N]
# Takes the medians of N runs of the idle agent (9 by default). PATH is a native agent; without it one is published.
# By default 500 agents in four processes run 5 rounds.
# Writes artifacts/reports/fleet-figures.md. Fails if a target is missed or the job does not complete.
fleet_figures() {
  local runs=9 program='' agents=500 rounds=5 processes=4 load workers controller crowds=()
  read_options '--runs --program --agents --rounds' '' "$@"
  require mosquitto mosquitto_sub
  allow_many_connections
  use_agent
  build tests/FlameEdge.Benchmarks
  build src/FlameEdge.Cli
  load=$(load_average)
  start_broker "$(random_port)" 'max_queued_messages 0'
  {
    measure_idle_agent
    measure_ten_agents
    measure_crowd_start
    measure_crowd_job
    measure_crowd_memory
  } >"$work/table"
  workers=$(grep '/controller/spec ' "$work/heard" | tail -1 | grep -o '"workers":{[^}]*}' | cut -d: -f2-)
  write_report fleet-figures arguments="--runs $runs --agents $agents --rounds $rounds" version="$("$program" --version)" \
    load="$load" broker="$(broker_version)" groups=$(((agents + 24) / 25)) workers="$workers"
  show_report
  ! grep -q missed "$work/table"
}

# listen_for_births PREFIX COUNT SECONDS: writes their times into $work/births. Sets $listener.
listen_for_births() {
  mosquitto_sub -p "$port" -t "$1/fleet/+/birth" -R -C "$2" -W "$3" -F %U >"$work/births" &
  listener=$!
}

# start_agents PREFIX COUNT: sets $devices, and $joined_after to the milliseconds until the last birth.
start_agents() {
  local started number
  mkdir -p "$work/$1"
  listen_for_births "$1" "$2" 60
  sleep 0.3
  started=$EPOCHREALTIME
  devices=()
  for number in $(seq "$2"); do
    "$program" serve --broker "$url" --prefix "$1" --name "device$number" --state "$work/$1/device$number" >"$work/$1-$number.log" 2>&1 &
    devices+=($!)
  done
  wait "$listener"
  [ "$(wc -l <"$work/births")" = "$2" ] || fail "Only $(wc -l <"$work/births") of $2 agents joined."
  joined_after=$(milliseconds "$started" "$(tail -1 "$work/births")")
}

# Memory is measured when nothing has happened for three seconds.
measure_idle_agent() {
  local run start memory
  for run in $(seq "$runs"); do
    start_agents "idle$run" 1
    echo "$joined_after" >>"$work/idle-starts"
    sleep 3
    resident_bytes "${devices[0]}" >>"$work/idle-memory"
    stop TERM "${devices[0]}"
  done
  start=$(median <"$work/idle-starts")
  memory=$(median <"$work/idle-memory")
  table_row 'idle agent: start to birth, median' "$start ms" '500 ms' "$(verdict "$start" 500)"
  table_row 'idle agent: resident, median' "$(megabytes "$memory") MB" '60 MB' "$(verdict "$memory" 60000000)"
}

measure_ten_agents() {
  start_agents ten 10
  stop TERM "${devices[@]}"
  table_row 'ten agents started at once: until all have joined' "$joined_after ms" '1000 ms' "$(verdict "$joined_after" 1000)"
}

measure_crowd_start() {
  local started process first next joined
  mosquitto_sub -p "$port" -t 'flameedge/job/#' -F '%U %t %p' >"$work/heard" &
  mkdir -p "$work/crowd"
  dotnet "$tool_dll" controller --broker "$url" --state "$work/controller" >"$work/controller.log" 2>&1 &
  controller=$!
  sleep 3
  listen_for_births flameedge "$agents" 300
  started=$EPOCHREALTIME
  for process in $(seq 0 $((processes - 1))); do
    first=$((agents * process / processes))
    next=$((agents * (process + 1) / processes))
    dotnet "$benchmarks_dll" crowd "$url" "$first" "$((next - first))" "$work/crowd" >"$work/crowd$process.log" 2>&1 &
    crowds+=($!)
  done
  wait "$listener"
  joined=$(wc -l <"$work/births")
  if [ "$joined" != "$agents" ]; then
    tail -n 5 "$work"/crowd?.log "$work/broker.log" >&2
    fail "Only $joined of $agents agents joined."
  fi
  table_row "$agents agents in $processes processes: until all have joined" \
    "$(milliseconds "$started" "$(tail -1 "$work/births")") ms" '' ''
}

# Groups of 25 trainers have an aggregator each, and one more is above these.
measure_crowd_job() {
  local submitted round
  cat >"$work/job.json" <<JOB
{ "job": "crowd",
  "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "middle" }, { "name": "top" } ],
    "channels": [ { "name": "leaves", "pair": [ "trainer", "middle" ], "groupBy": { "label": "group" } },
                  { "name": "trunk", "pair": [ "middle", "top" ] } ] },
  "datasets": [ { "name": "rows", "onBoard": "rows-*" } ], "model": { "kind": "softmax", "input": [ 8 ], "classes": 2 },
  "rounds": { "count": $rounds, "quorum": "80%", "deadline": "1m", "patience": "5m" }, "fleet": { "lease": "1m", "deadline": "15m" } }
JOB
  submitted=$EPOCHREALTIME
  mosquitto_pub -V 5 -p "$port" -t flameedge/job/crowd/figures/desired -f "$work/job.json"
  while [ -z "$(time_of_state 'completed|failed|stopped|refused')" ] && kill -0 "$controller"; do
    sleep 0.5
  done
  if [ -z "$(time_of_state running)" ] || [ -z "$(time_of_state completed)" ]; then
    grep '/controller/state ' "$work/heard" | tail -n 1 >&2
    tail -n 5 "$work/controller.log" "$work"/crowd?.log >&2
    fail "The job did not complete."
  fi
  round=$(grep '/round ' "$work/heard" | grep -v '/round $' | awk 'NR > 1 { printf "%.0f\n", ($1 - last) * 1000 } { last = $1 }' | median)
  table_row 'submitted until every worker runs' "$(milliseconds "$(time_of_state submitted)" "$(time_of_state running)") ms" '' ''
  table_row 'a round, median' "$round ms" '' ''
  table_row "submitted until completed, $rounds rounds" "$(milliseconds "$submitted" "$(time_of_state completed)") ms" '' ''
}

# time_of_state PATTERN: when the job first had such a state.
time_of_state() {
  grep '/controller/event ' "$work/heard" | grep -E "\"state\":\"($1)\"" | head -1 | cut -d' ' -f1
}

measure_crowd_memory() {
  local process sum=0
  for process in "${crowds[@]}"; do
    sum=$((sum + $(resident_bytes "$process")))
  done
  table_row 'controller: resident' "$(megabytes "$(resident_bytes "$controller")") MB" '' ''
  table_row "the $processes processes of agents: resident" "$(megabytes "$sum") MB, $(megabytes $((sum / agents))) MB an agent" '' ''
  table_row 'broker: resident' "$(megabytes "$(resident_bytes "$broker_pid")") MB" '' ''
}

# ./test long storage-figures [--agents N] [--rounds N] [--no-build]
# Counts the calls of fsync in all agents of the job of fleet-figures, from the first reported round to the last. Needs strace.
# By default 100 agents run 20 rounds. Fails above 3 calls an update.
storage_figures() {
  local agents=100 rounds=20 processes=1 no_build='' controller crowds=() tracer
  read_options '--agents --rounds' '--no-build' "$@"
  require mosquitto mosquitto_sub strace
  allow_many_connections
  [ -n "$no_build" ] || build tests/FlameEdge.Benchmarks
  start_broker "$(random_port)" 'max_queued_messages 0'
  measure_crowd_start >/dev/null
  strace -f -qq -ttt -e trace=fsync,fdatasync -e signal=none -o "$work/flushes" -p "${crowds[0]}" &
  tracer=$!
  measure_crowd_job >/dev/null
  stop TERM "$tracer"
  sed -nE 's|^([0-9.]+) [^ ]+/round .*"round":([0-9]+),.*"workers":([0-9]+),.*|\1 \2 \3|p' "$work/heard" >"$work/rounds"
  awk 'NR == FNR { if (NR == 1) { from = $1; first = $2 } if ($2 > last) { to = $1; last = $2; updates = ($2 - first) * $3 } next }
    $3 ~ /^f(data)?sync\(/ && $2 > from && $2 <= to { calls++ }
    END {
      if (!updates || !calls) { print "Nothing was counted. Ask for more rounds, or allow strace to attach."; exit 1 }
      printf "%d calls of fsync for %d updates: %.2f an update\n", calls, updates, calls / updates
      exit calls > 3 * updates
    }' "$work/rounds" "$work/flushes"
}

# ./test long status-traffic [BUILT [OTHER]]
# Three trainers learn a model of 8 features and 3 classes for 2,000 rounds. ROUNDS and PORT change the rounds and the broker's port.
# BUILT is a built checkout, this one by default. To mix versions, the controller comes from OTHER. Needs jq.
status_traffic() {
  set -e
  local agent tool rounds=${ROUNDS:-2000} began seconds bytes
  agent=$(realpath "${1:-.}")/$agent_dll
  tool=$(realpath "${2:-${1:-.}}")/$tool_dll
  start_broker "${PORT:-21893}"
  until dotnet "$tool" fleet list --broker "$url" >/dev/null 2>&1; do
    sleep 0.1
  done
  dotnet "$tool" controller --broker "$url" --state "$work/controller" >"$work/controller.log" 2>&1 &
  start_traffic_agents
  cat >"$work/job.yaml" <<JOB
job: traffic
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: rows, onBoard: "*" }
model: { kind: softmax, input: [8], classes: 3 }
rounds: { count: $rounds }
JOB
  until agents_are_ready "$tool" 4; do
    sleep 0.1
  done
  began=$SECONDS
  dotnet "$tool" job submit "$work/job.yaml" --broker "$url" --watch >"$work/job.log" 2>&1 || fail "$(tail -n 5 "$work/job.log")"
  seconds=$((SECONDS - began))
  bytes=$(mosquitto_sub -V 5 -p "$port" -t flameedge/fleet/hub/metrics -C 2 | tail -1 | jq .bytesToday)
  echo "$rounds rounds in $seconds s: the aggregator's device moved $((bytes / 1000)) kB"
}

# The hub has no dataset, so it gets the aggregator.
start_traffic_agents() {
  local name dataset
  awk 'BEGIN {
    srand(1)
    for (column = 0; column < 8; column++) printf "f%d,", column
    print "label"
    for (row = 0; row < 60; row++) {
      for (column = 0; column < 8; column++) printf "%.3f,", rand() + (column % 3 == row % 3)
      print row % 3
    } }' >"$work/rows.csv"
  for name in hub one two three; do
    mkdir -p "$work/$name/data"
    cp "$work/rows.csv" "$work/$name/data/"
    dataset=''
    [ "$name" = hub ] || dataset="{ \"name\": \"rows-$name\", \"path\": \"rows.csv\", \"label\": \"label\" }"
    echo "{ \"name\": \"$name\", \"state\": \"$work/$name\", \"datasets\": [$dataset] }" >"$work/$name.json"
    dotnet "$agent" serve --config "$work/$name.json" --broker "$url" >"$work/$name.log" 2>&1 &
  done
}

# ./test long certificates [--minutes N] [--no-build]
# A secured fleet whose certificates last two minutes runs a repeating job and a monitor for N minutes (20 by default, at least 3).
# The controller has the authority. A timer calls `identity renew` for the broker and the operator.
# A job repeats after an hour at the earliest, so this test starts each next run at once.
# Fails if the job or the monitor stands still, or if a retired device or a member that asks for another's name gets a certificate.
certificates() {
  local minutes=20 no_build='' file end runs=0
  read_options '--minutes' '--no-build' "$@"
  [[ $minutes =~ ^[0-9]+$ && $minutes -ge 3 ]] || usage
  require mosquitto mosquitto_pub jq openssl
  [ -n "$no_build" ] || build src/FlameEdge.Cli
  cd "$work" || exit 1
  start_secured_fleet
  operate fleet forget press-4 >>operator.log || fail 'press-4 cannot be retired.'
  ask_for_another_name
  feed_secured_sensor &
  end=$((SECONDS + minutes * 60))
  while [ "$SECONDS" -lt "$end" ]; do
    case $(operate job list --format json | jq -r '.[0].state') in
      null | completed)
        operate job submit job.yaml >>operator.log || certificates_fail 'The job is not accepted.'
        runs=$((runs + 1))
        ;;
      failed | refused | stopped) certificates_fail 'A run has failed.' ;;
    esac
    for file in fleet/*/*state/certificates/renewed.pem; do
      [ ! -e "$file" ] || echo "$file $(openssl x509 -noout -serial -in "$file")" >>serials
    done
    sleep 10
  done
  check_secured_fleet
}

operate() {
  dotnet "$root/$tool_dll" "$@" --config fleet/operator/flame-edge.json --timeout 60
}

certificates_fail() {
  tail -n 15 ./*.log >&2
  fail "$1"
}

# press-4 is retired and keeps its rights. The sensor is a client in the fleet's folder that cannot ask.
start_secured_fleet() {
  local days=0.00139 name
  port=$(random_port)
  dotnet "$root/$tool_dll" fleet init --agents press-1,press-2,press-3,press-4,sensor --broker "mqtts://localhost:$port" --days $days ||
    exit 1
  rm fleet/sensor/agent.json
  printf '%s\n' '' 'user sensor' 'topic write plant/pump/data' 'user press-1' 'topic read plant/+/data' >>fleet/broker/acl
  jq '.telemetry = [{name: "pumps", filter: "plant/+/data", deviceLevel: 1, fields: ["vibration"], window: {samples: 5}}]
    | .monitors = [{dataset: "pumps", silentAfter: "30s"}]' fleet/press-1/agent.json >agent.json
  mv agent.json fleet/press-1/agent.json
  echo 'fleet: { repeat: 1h }' | cat "$root/samples/three-machines/job.yaml" - >job.yaml
  keep_secured_broker >broker.log 2>&1 &
  renew_by_timer &
  (cd fleet/controller && exec dotnet "$root/$tool_dll" controller --authority ../identity) >controller.log 2>&1 &
  for name in press-1 press-2 press-3 press-4; do
    (cd "fleet/$name" && exec dotnet "$root/$agent_dll" serve --config agent.json --data "$root/samples/three-machines") >"$name.log" 2>&1 &
  done
  for _ in $(seq 40); do
    grep -q 'has joined' press-4.log && break
    sleep 1
  done
}

# As a service manager would: mosquitto 2.0.11 can crash when it reads its files again.
keep_secured_broker() {
  cd fleet/broker || exit 1
  trap 'kill $!; exit' TERM
  while sleep 0.5; do
    mosquitto -c mosquitto.conf &
    wait $!
  done
}

renew_by_timer() {
  while sleep 10; do
    if dotnet "$root/$tool_dll" identity renew --folder fleet/identity 2>&1 | tee -a timer.log | grep '^broker: renewed' >/dev/null; then
      kill -HUP "$(cat fleet/broker/mosquitto.pid)"
    fi
  done
}

feed_secured_sensor() {
  while sleep 1; do
    mosquitto_pub -h localhost -p "$port" --cafile fleet/sensor/ca.pem --cert fleet/sensor/sensor.pem --key fleet/sensor/sensor.key \
      -t plant/pump/data -m "{\"vibration\": 1.$((RANDOM % 10))}" 2>>sensor.log
  done
}

# The sensor has an agent's rights. It signs a request for the name press-1 as docs/protocol.md describes it.
ask_for_another_name() {
  local place=here/_identity/spec/default/sensor/sensor header=eyJhbGciOiJFUzI1NiJ9 body signature certificate
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout other.key -subj /CN=press-1 -out other.csr 2>/dev/null
  body=$(jq -cn --rawfile request other.csr '{from: "2020-01-01T00:00:00Z", until: "2120-01-01T00:00:00Z", request: $request}')
  signature=$(printf %s "$header.$(printf '%s\n1\n%s' "$place" "$body" | basenc --base64url -w0 | tr -d =)" |
    openssl dgst -sha256 -sign fleet/sensor/sensor.key | openssl asn1parse -inform DER |
    awk -F: '/INTEGER/ { printf "%64s", $NF }' | tr ' ' 0 | basenc --base16 -d | basenc --base64url -w0 | tr -d =)
  certificate=$(openssl x509 -in fleet/sensor/sensor.pem -outform DER | base64 -w0)
  jq -c --arg header $header --arg certificate "$certificate" --arg signature "$signature" \
    '.signed = {protected: $header, header: {number: 1, x5c: [$certificate]}, signature: $signature}' <<<"$body" |
    mosquitto_pub -h localhost -p "$port" --cafile fleet/sensor/ca.pem --cert fleet/sensor/sensor.pem --key fleet/sensor/sensor.key \
      -q 1 -s -t "flameedge/${place%/*}/_self"
}

check_secured_fleet() {
  local name count
  operate doctor | tee doctor.log | grep certificate
  ! grep -q '^BAD' doctor.log || certificates_fail 'doctor has found a problem.'
  for name in controller press-1 press-2 press-3; do
    count=$(sort -u serials | grep -c "^fleet/$name/")
    echo "$name: $count renewals"
    [ "$count" -ge $((minutes / 2)) ] || certificates_fail "$name has not renewed its certificate in time."
    openssl verify -x509_strict -CAfile fleet/identity/ca.pem "fleet/identity/issued/$name.pem" || certificates_fail 'It is not valid.'
  done
  echo "runs of the job: $runs; starts of the broker: $(grep -c 'mosquitto version .* running' broker.log)"
  [ "$runs" -ge $((minutes / 2)) ] || certificates_fail 'The job has stood still.'
  operate live --list | grep pump || certificates_fail 'The monitor shows no device.'
  ! grep -i silent press-1.log || certificates_fail 'The monitor has lost its sensor.'
  grep -m1 'press-4 gets no new certificate: press-4 was retired' controller.log || certificates_fail 'press-4 was not refused.'
  ! openssl x509 -checkend 0 -in fleet/identity/issued/press-4.pem >/dev/null || certificates_fail 'press-4 has a valid certificate.'
  grep -m1 "'sensor' asks for a certificate with a different name" controller.log || certificates_fail 'The request for another name was not refused.'
}

# ./test long halls
# Twelve agents with random names get one of three halls as a label, through the broker. Each name ends with its hall.
# Fails unless a job with groups by that label completes, and each hall's aggregator has run in its hall. Needs mosquitto and jq.
halls() {
  local number name hall worker halls=(north south east) tool=(dotnet "$tool_dll")
  local job=(samples/three-machines/fleet.yaml
    --set 'topology.roles=[{name: trainer, isDataConsumer: true}, {name: hall}, {name: plant}]'
    --set 'topology.channels=[{name: up, pair: [trainer, hall], groupBy: {label: hall}}, {name: top, pair: [hall, plant]}]')
  require jq
  build src/FlameEdge.Cli
  start_broker "$(random_port)"
  export FLAMEEDGE_BROKER=$url
  mosquitto_sub -p "$port" -t flameedge/job/presses/controller/event >"$work/events" &
  "${tool[@]}" controller --state "$work/controller" >"$work/controller.log" 2>&1 &
  for number in {0..11}; do
    name=gw-$RANDOM-$number-${halls[number < 3 ? number : RANDOM % 3]}
    dotnet "$agent_dll" serve --name "$name" --broker "$url" --state "$work/$name" --data samples/three-machines \
      --set "datasets.log={\"path\":\"press-$((number % 3 + 1)).csv\",\"label\":\"state\"}" >"$work/$name.log" 2>&1 &
  done
  for _ in {1..60}; do
    agents_are_ready "$tool_dll" 12 && break
  done
  for hall in "${halls[@]}"; do
    "${tool[@]}" fleet config "*-$hall" --set "labels.hall=$hall" >/dev/null || exit 1
  done
  COLUMNS=200 "${tool[@]}" job plan "${job[@]}" >"$work/plan" || exit 1
  "${tool[@]}" job submit "${job[@]}" --watch --no-events >"$work/progress" || fail "$(cat "$work/progress")"
  tail -1 "$work/progress"
  for hall in "${halls[@]}"; do
    worker=$(awk -v group="up: $hall" '$1 ~ /^hall_/ && index($0, group) { print $1 }' "$work/plan")
    name=$(jq -r --arg worker "$worker" 'select(.worker == $worker and .to) | .to' "$work/events")
    echo "The aggregator of the $hall hall, $worker, ran on $name."
    [[ $name = *-$hall ]] || exit 1
  done
}
