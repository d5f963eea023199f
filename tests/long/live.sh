# shellcheck shell=bash
# Live monitors, and the pages that show them. All rows but the first need mosquitto and its clients.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long detector-figures [--data FOLDER] [--answers | --checks | --curve] [SET…]
# Plays recordings with known faults as `flame-edge watch --file` does, and writes artifacts/reports/detector.md. Takes six minutes.
# With names of sets, such as made-step or nab, it prints only their figures.
# --answers prints the figures without and with answers instead.
# --checks prints what each check adds instead. That takes a quarter of an hour.
# --curve prints the sums over the real sets, for three rates of false alarms.
# FOLDER has skab/ and nab/ as they are published, and machines/ and real-faults/ as the report describes them.
# The default is data in the reference data.
detector_figures() {
  local data=$shared/data
  if [ "${1:-}" = --data ]; then
    read_options --data '' "${@:1:2}"
    shift 2
  fi
  build tests/FlameEdge.Benchmarks
  if [[ ${1:-} = --answers || ${1:-} = --checks || ${1:-} = --curve ]]; then
    run_benchmark "detector${1#-}" "$data" "${@:2}"
    return
  fi
  run_benchmark detector "$data" "$@" | tee "$work/table"
  [ "${PIPESTATUS[0]}" = 0 ] || exit 1
  [ $# = 0 ] || return 0
  run_benchmark detector-speed >"$work/speed" || exit 1
  write_report detector
}

# ./test long live-figures [--program PATH]
# PATH is a native agent; without it one is published. Only root can limit the agent's memory; the report says if it was limited.
# Writes artifacts/reports/live.md. Takes up to half an hour on two cores, and needs a quiet machine for the first half.
live_figures() {
  local program='' agent answers load memory limited='' spoiled exchanges
  read_options --program '' "$@"
  require mosquitto mosquitto_pub
  build tests/FlameEdge.Benchmarks
  make_memory_group
  use_agent
  learn_two_classes
  start_broker "$(random_port)" 'max_queued_messages 0'
  serve_in_memory_group >"$work/agent.log" 2>&1 &
  agent=$!
  sleep 3

  configure_monitors 4
  answers=$(run_benchmark live-answers "$url" 200) || fail "$(cat "$work/agent.log")"
  configure_monitors 20
  if [ -n "$group" ] && echo $((65 * 1024 * 1024)) >"$group_limit"; then
    limited=yes
  fi
  load=$(run_benchmark live-load "$url" "$agent" 12000 30) || fail "$(cat "$work/agent.log")"
  memory=$(awk '/^RssAnon/ { print $2 / 1024 }' "/proc/$agent/status")
  kill "$agent"

  # From here on the machine may be busy.
  spoiled=$(run_benchmark live-spoiled) || exit 1
  exchanges=$(run_benchmark live-exchanges 1000) || exit 1
  write_live_report
  show_report
}

# Sets $group to a control group whose memory the kernel can limit, cached files included. It stays empty without the right to make one.
make_memory_group() {
  local folder
  for folder in /sys/fs/cgroup/memory /sys/fs/cgroup; do
    group=$folder/flame-edge-$$
    mkdir "$group" 2>/dev/null || continue
    for group_limit in "$group/memory.limit_in_bytes" "$group/memory.max"; do
      if [ -e "$group_limit" ]; then
        trap 'clean_up; rmdir "$group"' EXIT
        return
      fi
    done
    rmdir "$group"
  done
  group=''
}

learn_two_classes() {
  awk 'BEGIN {
    srand(1)
    print "x mean,x std,x rms,x peakToPeak,x kurtosis,label"
    for (row = 0; row < 400; row++) {
      mean = row % 2 * 100 + rand() * 6
      std = rand() * 3
      printf "%.2f,%.2f,%.2f,%.2f,%.2f,%s\n", mean, std, mean, std * 3, rand() * 3, row % 2 ? "high" : "low"
    } }' >"$work/rows.csv"
  cat >"$work/job.json" <<'JOB'
{"job":"live","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
"channels":[{"name":"param","pair":["trainer","aggregator"]}]},
"datasets":[{"name":"rows","path":"rows.csv","label":"label"}],"model":{"kind":"mlp","hidden":[64,32]},"rounds":{"count":20}}
JOB
  dotnet "$tool_dll" run "$work/job.json" --out "$work/learned" >"$work/job.log" || fail "$(cat "$work/job.log")"
  mkdir -p "$work/data"
  cp "$work/learned/predictor.onnx" "$work/data/"
}

# The kernel charges a cached file to the group that read it first, so the group makes its own copy of the program.
serve_in_memory_group() {
  [ -z "$group" ] || echo "$BASHPID" >"$group/cgroup.procs"
  cp -r "$(dirname "$program")" "$work/program"
  exec taskset -c 0 "$work/program/$(basename "$program")" serve --name line --state "$work/state" --data "$work/data" --broker "$url"
}

# configure_monitors SAMPLES: the size of the first dataset's windows.
configure_monitors() {
  local telemetry monitors='{"dataset":"first","model":"predictor.onnx"},{"dataset":"second","model":"predictor.onnx"}'
  telemetry=$(telemetry_dataset first "$1"),$(telemetry_dataset second 20)
  mosquitto_pub -V 5 -p "$port" -r -t flameedge/fleet/line/config -m "{\"telemetry\":[$telemetry],\"monitors\":[$monitors]}"
  sleep 15
}

# telemetry_dataset NAME SAMPLES
telemetry_dataset() {
  printf '{"name":"%s","filter":"%s/+/data","deviceLevel":1,"fields":["x"],"window":{"samples":%d},"maximumRate":10000}' "$1" "$1" "$2"
}

write_live_report() {
  local sent received seconds usual slow spoiled_used sound_used exchanged kills answered lost growth note=''
  read -r sent received seconds _ <<<"$load"
  read -r usual slow _ <<<"$answers"
  read -r spoiled_used sound_used _ <<<"$spoiled"
  read -r exchanged kills answered lost growth _ <<<"$exchanges"
  [ -n "$limited" ] || note=' (not limited: only root can)'
  write_report live rate="$(calculate %.0f "$received / $seconds")" sent="$sent" note="$note" \
    share="$(calculate %.1f "$received * 100 / $sent")" memory="$(calculate %.1f "$memory")" \
    usual="$(calculate %.1f "$usual")" slow="$(calculate %.1f "$slow")" spoiled="$spoiled_used" sound="$sound_used" \
    answered="$answered" exchanged="$exchanged" kills="$kills" lost="$lost" growth="$(calculate %.2f "$growth / 1e6")"
}

# calculate FORMAT EXPRESSION
calculate() {
  awk "BEGIN { printf \"$1\", $2 }"
}

# ./test long dashboard [BUILT]
# Each query of the dashboard and of the alerts must find something in Prometheus, which runs on loopback.
# The fleet has a lost agent, a failed job, a job that learns, a silent press and a hot gateway.
# BUILT is a built checkout, this one by default. PORT is the first of five ports. Needs prometheus, curl and jq. Takes two to four minutes.
dashboard() {
  set -e
  local built tool metrics_port web_port
  local -A pids
  [ $# != 0 ] || build src/FlameEdge.Cli
  built=$(realpath "${1:-.}")
  tool=$built/$tool_dll
  start_broker "${PORT:-21895}"
  metrics_port=$((port + 1))
  web_port=$((port + 2))
  dotnet "$tool" controller --broker "$url" --state "$work/controller" --metrics-port "$metrics_port" >"$work/controller.log" 2>&1 &
  # Its broker is a port on which nothing listens.
  dotnet "$tool" controller --broker "mqtt://127.0.0.1:$((web_port + 1))" --state "$work/alone" --metrics-port "$((web_port + 2))" \
    >"$work/alone.log" 2>&1 &
  start_prometheus
  start_presses
  wait_for 60 fleet agents_are_ready "$tool" 4

  # press-3 falls silent.
  send_force press-1 100000 &
  send_force press-2 100000 &
  send_force press-3 10
  simulate_hot_gateway
  submit_job diverging 1e30 1
  wait_for 120 'failed job' job_has_failed diverging
  submit_job learning 0.1 1000000
  stop KILL "${pids[press-2]}"
  wait_for 60 'lost agent' query_finds 'flameedge_agent_up == 0'
  wait_for 60 alarm query_finds 'flameedge_agent_alarm_count > 0'
  check_queries
}

# wait_for SECONDS WHAT COMMAND…
wait_for() {
  for _ in $(seq "$1"); do
    if "${@:3}" >/dev/null 2>&1; then
      return
    fi
    sleep 1
  done
  fail "There is no $2 after $1 s."
}

# It has the sample's settings, except for the ports and the interval. The second target is a controller that is down,
# and the third has no broker.
start_prometheus() {
  sed -e "s/localhost:9464\"/127.0.0.1:$metrics_port\", \"127.0.0.1:$((web_port + 1))\", \"127.0.0.1:$((web_port + 2))\"/" \
    -e 's/scrape_interval: .*/scrape_interval: 1s/' \
    samples/monitoring/prometheus.yaml >"$work/prometheus.yaml"
  cp samples/monitoring/rules.yaml "$work/"
  prometheus --config.file="$work/prometheus.yaml" --storage.tsdb.path="$work/series" --web.listen-address="127.0.0.1:$web_port" \
    --log.level=error 2>"$work/prometheus.log" &
}

start_presses() {
  local name
  awk 'BEGIN {
    srand(1)
    print "x,y,label"
    for (row = 0; row < 60; row++) printf "%.3f,%.3f,%d\n", rand() + row % 2, rand(), row % 2 }' >"$work/rows.csv"
  for name in hub press-1 press-2 press-3; do
    mkdir -p "$work/$name/data"
    cp "$work/rows.csv" "$work/$name/data/"
    cat >"$work/$name.json" <<JSON
{
  "name": "$name", "state": "$work/$name",
  "datasets": [{ "name": "rows-$name", "path": "rows.csv", "label": "label" }],
  "telemetry": [{ "name": "presses", "filter": "plant/$name/data", "fields": ["force"], "window": { "samples": 2 }, "features": ["mean"] }],
  "monitors": [{ "dataset": "presses", "silentAfter": "5s" }]
}
JSON
    dotnet "$built/$agent_dll" serve --config "$work/$name.json" --broker "$url" >"$work/$name.log" 2>&1 &
    pids[$name]=$!
  done
}

# send_force PRESS COUNT
send_force() {
  local value
  for value in $(seq "$2"); do
    mosquitto_pub -p "$port" -t "plant/$1/data" -m "{\"force\": $value}"
    sleep 0.5
  done
}

# A machine for tests may have no thermometer, so this agent consists only of its messages.
simulate_hot_gateway() {
  local topic=flameedge/fleet/gateway sender='"agent": "gateway", "incarnation": 1'
  local hardware='"hardware": { "architecture": "arm64", "cores": 4, "memoryBytes": 1000000000, "freeStorageBytes": 1000000000 }'
  local rest='"limits": {}, "runtimes": {}, "programs": [], "datasets": [], "datasetCount": 0'
  mosquitto_pub -p "$port" -r -t "$topic/alive" -m '{ "session": "s", "connection": 1, "state": "online" }'
  mosquitto_pub -p "$port" -r -t "$topic/birth" -m "{ $sender, \"version\": \"1\", $hardware, $rest }"
  while true; do
    mosquitto_pub -p "$port" -t "$topic/metrics" -m "{ $sender, \"bytesToday\": 1, \"temperatureCelsius\": 85, \"workers\": {} }"
    sleep 5
  done &
  # The controller cannot read this message, and counts it as dropped.
  mosquitto_pub -p "$port" -t "$topic/state" -m none
}

# submit_job NAME LEARNING_RATE ROUNDS
submit_job() {
  cat >"$work/$1.yaml" <<JOB
job: $1
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: rows, onBoard: "rows-*", holdOut: 20% }
model: { kind: softmax, input: [2], classes: 2 }
training: { learningRate: $2 }
rounds: { count: $3 }
JOB
  dotnet "$tool" job submit "$work/$1.yaml" --broker "$url"
}

job_has_failed() {
  dotnet "$tool" job list --broker "$url" --format json | jq -e --arg job "$1" '.[] | select(.job == $job and .state == "failed")'
}

query_finds() {
  curl -sf "http://127.0.0.1:$web_port/api/v1/query" --data-urlencode "query=$1" | jq -e '.data.result | length > 0'
}

check_queries() {
  local query tried=0 missing=0
  while IFS= read -r query; do
    tried=$((tried + 1))
    if ! query_finds "$query" >/dev/null; then
      missing=$((missing + 1))
      echo "finds nothing: $query" >&2
    fi
  done < <(
    jq -r '.panels[].targets[].expr' samples/monitoring/dashboard.json | sed 's/[$]__rate_interval/1m/g'
    curl -sf "http://127.0.0.1:$web_port/api/v1/rules" | jq -r '.data.groups[].rules[].query'
  )
  curl -sf "http://127.0.0.1:$metrics_port/metrics" | promtool check metrics >"$work/check" 2>&1 || true
  if grep -v 'should not have "_count" suffix' "$work/check" >&2; then
    missing=$((missing + 1))
  fi
  echo "$tried queries, $missing without an answer"
  [ "$missing" = 0 ] && [ "$tried" -gt 20 ]
}

# ./test long view-pictures [--built]
# Writes view.png, view-device.png and view-job.png in docs/pictures. The programs are real, and the machines are simulated.
# Needs chromium. Takes ten minutes.
view_pictures() {
  local built='' programs start
  read_options '' --built "$@"
  set -e
  require mosquitto mosquitto_pub
  programs=$root/$(dirname "$tool_dll")
  [ -n "$built" ] || build FlameEdge.sln
  start=$(date +%s)
  start_broker "$(random_port)"
  send_mills &
  watch_mills
  sleep 60
  touch "$work/worn-3"
  command_mill 5 'limit oil above 55'
  sleep 60
  touch "$work/hot-5"
  start_learners
  sleep 150
  mosquitto_pub -p "$port" -t flameedge/live/gw-1/mill/mill-3/answer -m '{"class":"bearing","add":true,"before":"ok"}'
  "$programs/flame-edge" job submit samples/three-machines --set rounds.count=500 --broker "$url"
  FLAMEEDGE_PAGE=$(sed -n 's/^Page: //p' "$work/log") run_explicit View.Tests -class FlameEdge.View.Tests.Browsing.PagePictures
}

# mill_rows FROM TO: a row of each mill for every 10 s. A mill runs for 32 minutes, and idles for 8.
mill_rows() {
  awk -v from="$1" -v to="$2" -v start="$start" -v work="$work" 'function noise() { return rand() + rand() - 1 }
    BEGIN {
      srand(from)
      for (mill = 1; mill <= 6; mill++) {
        wear[mill] = system("test -e " work "/worn-" mill) ? 1 : 2.2
        heat[mill] = system("test -e " work "/hot-" mill) ? 0 : 11
      }
      for (time = from; time <= to; time += 10) for (mill = 1; mill <= 6; mill++) {
        runs = (time - start + 2400 * 200 + 90 * mill) % 2400 < 1920
        printf "%s,mill-%d,%s,%.2f,%.1f,%.1f\n", strftime("%Y-%m-%dT%H:%M:%SZ", time, 1), mill, (runs ? "RUN" : "IDLE"),
          (runs ? 1.8 * wear[mill] : 0.35) * (1 + 0.08 * noise()), (runs ? 65 : 4) * (1 + 0.06 * noise()), 48 + heat[mill] + noise()
      }
    }'
}

send_mills() {
  local now mill mode vibration load oil
  while now=$(date +%s); do
    mill_rows "$now" "$now" | while IFS=, read -r _ mill mode vibration load oil; do
      mosquitto_pub -p "$port" -t "plant/$mill/data" -m "{\"mode\":\"$mode\",\"vibration\":$vibration,\"load\":$load,\"oil\":$oil}"
    done
    sleep 10
  done
}

# The first start finds the mills. They then get three days of past, and their names.
watch_mills() {
  local first mill
  in_plant watch --broker "$url" --name gw-1 --port 0 &
  first=$!
  wait_for 120 page grep -q '^Page' "$work/log"
  kill "$first"
  wait "$first" || true
  { echo time,device,mode,vibration,load,oil && mill_rows $(($(date +%s) - 3 * 86400)) "$(date +%s)"; } >"$work/past.csv"
  (in_plant watch --file past.csv --telemetry flame-edge/agent.json --keep mill-{1..6})
  in_plant watch --port 0 &
  wait_for 120 controller grep -q 'runs here' "$work/log"
  for mill in {1..6}; do
    command_mill "$mill" "name Mill $mill" "place Hall $((1 + mill / 5))" 'field vibration name Vibration' 'field vibration unit mm/s' \
      'field load name Load' 'field load unit %' 'field oil name Oil' 'field oil unit °C' 'field mode name Mode'
  done
}

in_plant() {
  cd "$work" && exec "$programs/flame-edge" "$@" >log 2>&1
}

# command_mill NUMBER COMMAND…
command_mill() {
  printf '%s\n' "${@:2}" | mosquitto_pub -p "$port" -q 1 -l -t "flameedge/live/gw-1/mill/mill-$1/command"
}

start_learners() {
  local press
  for press in press-1 press-2 press-3; do
    mkdir -p "$work/$press"
    cp "samples/three-machines/$press.csv" "$work/$press"
    "$programs/flame-edge-agent" serve --name "$press" --broker "$url" --state "$work/$press-state" --data "$work/$press" \
      >"$work/$press.log" 2>&1 &
  done
}

# ./test long live-speed --other PATH [--program PATH]
# Two native agents share one core and get the same messages. Without --program this version is published.
# Takes five minutes, and needs a quiet machine.
live_speed() {
  local program='' other='' peer agent sent received
  read_options '--program --other' '' "$@"
  [ -x "$other" ] || usage
  require mosquitto mosquitto_pub
  build tests/FlameEdge.Benchmarks
  use_agent
  learn_two_classes
  start_broker "$(random_port)" 'max_queued_messages 0'
  taskset -c 0 "$other" serve --name other --state "$work/other" --data "$work/data" --broker "$url" >"$work/other.log" 2>&1 &
  peer=$!
  taskset -c 0 "$program" serve --name line --state "$work/state" --data "$work/data" --broker "$url" >"$work/agent.log" 2>&1 &
  agent=$!
  configure_monitors 20
  mosquitto_sub -p "$port" -C 1 -t flameedge/fleet/line/config | mosquitto_pub -V 5 -p "$port" -r -t flameedge/fleet/other/config -s
  sleep 15
  read -r sent received _ < <(run_benchmark live-load "$url" "$agent" 6000 60) || fail "$(cat "$work/agent.log")"
  ! grep dropped "$work/other.log" "$work/agent.log" || fail 'An agent has dropped messages. Try a quieter machine.'
  awk -v count="$received of $sent" '{ ticks[NR] = $14 + $15 }
    END { printf "%s messages in %d ticks; the other took %d. Ratio: %.2f\n", count, ticks[1], ticks[2], ticks[2] / ticks[1] }' \
    "/proc/$agent/stat" "/proc/$peer/stat"
}

# ./test long live-restarts
# Two gateways run watch. The second borrows a fault, and is stopped or killed ten times while its pump has that fault.
# Fails if the alarm ends before the repair, or does not end after it. Takes twenty minutes.
live_restarts() {
  local gateway signal
  require mosquitto mosquitto_pub mosquitto_sub
  build src/FlameEdge.Cli
  start_broker "$(random_port)"
  for gateway in 1 2; do
    mkdir "$work/gw-$gateway"
    send_pump "$gateway" | mosquitto_pub -p "$port" -l -t "hall/pump-$gateway/data" &
    in_gateway "$gateway" watch "hall/pump-$gateway/#" --name "gw-$gateway" --broker "$url" --port 0 &
  done
  gateway=$!
  wait_for 120 controller grep -q 'runs here' "$work/gw-1/log" "$work/gw-2/log"
  sleep 30
  in_gateway 1 learn pump &
  sleep 70
  touch "$work/gw-1/worn"
  sleep 65
  mosquitto_pub -p "$port" -t flameedge/live/gw-1/pump/pump-1/answer -m '{"class":"bearing","add":true,"before":"ok"}'
  sleep 20
  mv "$work/gw-1/worn" "$work/gw-2/worn"
  wait_for 180 'borrowed alarm' grep -q 'looks like bearing' "$work/gw-2/log"

  mosquitto_sub -p "$port" -t flameedge/live/gw-2/pump/pump-2/alarm -F %l >"$work/lengths" &
  for signal in TERM KILL TERM KILL TERM KILL TERM KILL TERM KILL; do
    kill -s "$signal" "$gateway"
    wait "$gateway" 2>/dev/null
    in_gateway 2 watch --port 0 &
    gateway=$!
    sleep 90
    ! grep -qx 0 "$work/lengths" || fail "The alarm has ended after $signal: $(cat "$work/gw-2/log")"
  done
  rm "$work/gw-2/worn"
  wait_for 180 'end of the alarm' grep -qx 0 "$work/lengths"
  echo 'The alarm lasted through ten restarts, and ended after the repair.'
}

# in_gateway NUMBER ARGUMENT…: becomes the tool, in that gateway's folder.
in_gateway() {
  cd "$work/gw-$1" && exec dotnet "$root/$tool_dll" "${@:2}" >>log 2>&1
}

send_pump() {
  local wear
  while sleep 0.5; do
    wear=0
    [ ! -e "$work/gw-$1/worn" ] || wear=1
    echo "{\"vib\":$((200 + 30 * $1 + 220 * wear + RANDOM % 40)),\"temp\":$((500 + 70 * wear + RANDOM % 17))}" || return
  done
}

# ./test long journal-figures [--program PATH]
# PATH is a native agent; without it one is published. The state is under artifacts, on the disk of the checkout. Takes two minutes.
# Prints the median of five runs of `alarms --since 400d --csv`, the time of mosquitto's own clients for the same bytes, and the
# agent's private memory after its start and after the runs. Fails if an entry is missing, or if 100 000 take 5 s.
journal_figures() {
  local program='' state=artifacts/journal-state count agent idle seconds
  read_options --program '' "$@"
  require mosquitto mosquitto_pub mosquitto_sub
  build tests/FlameEdge.Benchmarks
  use_agent
  start_broker "$(random_port)"
  mosquitto_pub -p "$port" -r -t flameedge/fleet/line/config \
    -m "{\"telemetry\":[$(telemetry_dataset first 1)],\"monitors\":[{\"dataset\":\"first\"}]}"
  echo '| entries | MB on disk | alarms, s | mosquitto alone, s | MB at the start | MB after reading |'
  for count in 1000 10000 100000 200000; do
    rm -rf "$state"
    run_benchmark journal "$state/agent" "$count" || exit 1
    "$program" serve --name line --state "$state" --broker "$url" >"$work/agent.log" 2>&1 &
    agent=$!
    sleep 5
    mosquitto_pub -p "$port" -t first/a/data -m '{"x":1}'
    sleep 2
    idle=$(private_megabytes "$agent")
    seconds=$(for _ in 1 2 3 4 5; do seconds_of dotnet "$tool_dll" alarms --broker "$url" --since 400d --csv; done | sort -n | sed -n 3p)
    [ "$(wc -l <"$work/timed")" = $((count + 1)) ] || fail "entries are missing: $(tail -3 "$work/timed")"
    echo "| $count | $(du -sm "$state" | cut -f1) | $seconds | $(carry_journal "$state") | $idle | $(private_megabytes "$agent") |"
    kill "$agent"
    wait "$agent"
    [ "$count" != 100000 ] || [ "${seconds%.*}" -lt 5 ] || fail "100 000 entries took $seconds s"
  done
  rm -rf "$state"
}

private_megabytes() {
  awk '/^RssAnon/ { printf "%.1f", $2 / 1024 }' "/proc/$1/status"
}

# seconds_of COMMAND…: its output goes to $work/timed.
seconds_of() {
  local TIMEFORMAT=%2R
  { time "$@" >"$work/timed" 2>&1; } 2>&1
}

# carry_journal STATE: prints the seconds in which the journal's bytes go through the broker, in messages of 40 kB.
carry_journal() {
  cat "$1"/agent/blobs/live-journal_0/* | tr -d '\n' | fold -w 40960 >"$work/pages"
  mosquitto_sub -p "$port" -q 1 -t pages -C "$(wc -l <"$work/pages")" -W 20 >/dev/null &
  sleep 0.5
  seconds_of mosquitto_pub -p "$port" -q 1 -t pages -l <"$work/pages"
  wait "$!"
}

# ./test long live-vibration [--built]
# Two gateways run watch with no setting. They get recordings of a gearbox as arrays: one without load, one at 80 %.
# The first gets one label. Fails if the second warns of the broken tooth while it is sound, or does not warn when it is broken.
# Needs the reference data. --built uses the tool as it is. Takes five minutes.
live_vibration() {
  local built='' gateway from
  read_options '' --built "$@"
  require_data
  require mosquitto mosquitto_pub
  [ -d "$shared/data/plants/gearbox" ] || fail "$shared/data/plants/gearbox is missing. Set FLAMEEDGE_DATA."
  [ -n "$built" ] || build src/FlameEdge.Cli
  start_broker "$(random_port)"
  for gateway in 1 2; do
    mkdir "$work/gw-$gateway"
    send_gearbox "$gateway" $((80 * (gateway - 1))) | mosquitto_pub -p "$port" -l -t "hall/gearbox-$gateway/raw" &
    in_gateway "$gateway" watch "hall/gearbox-$gateway/#" --name "gw-$gateway" --broker "$url" --port 0 &
  done
  wait_for 120 controller grep -q 'runs here' "$work/gw-1/log" "$work/gw-2/log"
  sleep 20
  in_gateway 1 learn gearbox &
  sleep 45
  touch "$work/gw-1/broken"
  sleep 62
  mosquitto_pub -p "$port" -t flameedge/live/gw-1/gearbox/gearbox-1/answer -m '{"class":"tooth","add":true,"before":"ok"}'
  wait_for 30 specialist has_borrowed_tooth

  # The sound recording passes twice, which is longer than an alarm needs.
  sleep 50
  ! grep 'looks like tooth' "$work/gw-2/log" || fail 'The sound gearbox has raised an alarm.'
  touch "$work/gw-2/broken"
  from=$SECONDS
  wait_for 120 'borrowed alarm' grep -q 'looks like tooth' "$work/gw-2/log"
  grep -E 'spectrum|looks like' "$work/gw-2/log"
  echo "The sound gearbox raised no alarm for the tooth. The broken one did after $((SECONDS - from)) s."
}

has_borrowed_tooth() {
  dotnet "$tool_dll" job show gearbox --broker "$url" | grep -q 'from gw-1'
}

# send_gearbox GATEWAY LOAD: repeats the sound recording, or the broken one. The recordings name no rate, so the messages have none.
send_gearbox() {
  local sound broken at=0
  mapfile -t sound < <(gearbox_messages "$2" healthy)
  mapfile -t broken < <(gearbox_messages "$2" 'broken tooth')
  while sleep 0.5; do
    at=$((at + 1))
    if [ -e "$work/gw-$1/broken" ]; then
      echo "${broken[at % ${#broken[@]}]}" || return
    else
      echo "${sound[at % ${#sound[@]}]}" || return
    fi
  done
}

# gearbox_messages LOAD STATE: a line for each 256 samples of the four sensors.
gearbox_messages() {
  gzip -dc "$shared/data/plants/gearbox/load-$1.csv.gz" | awk -F, -v state="$2" '$5 == state {
    for (sensor = 1; sensor <= 4; sensor++) list[sensor] = (count % 256 ? list[sensor] "," : "") $sensor
    if (++count % 256 == 0) printf "{\"a1\":[%s],\"a2\":[%s],\"a3\":[%s],\"a4\":[%s]}\n", list[1], list[2], list[3], list[4] }'
}
