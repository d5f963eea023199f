# shellcheck shell=bash
# The long forms of the tests that kill processes. All need mosquitto.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# The native agent is what users run, and it starts in a twentieth of the time.
use_native_agent() {
  local program=''
  use_agent
  export FLAMEEDGE_NATIVE_AGENT=${program%/*}
}

# run_kills TRAIT: the scenarios write their results into $work/table. Sets $code.
run_kills() {
  use_native_agent
  FLAMEEDGE_KILL_REPORT=$work/table run_explicit Scenarios -trait "$1"
  code=$?
}

# ./test long kill-cases
# Fails unless every run has the bits of an undisturbed one.
kill_cases() {
  [ $# = 0 ] || usage
  require mosquitto
  use_native_agent
  build tests/FlameEdge.Scenarios
  run_explicit Scenarios -trait kill=absent -trait kill=labelled -trait kill=damage
}

# ./test long kill-cycles [--cycles N] [--minutes M] [--seed S] [--no-matrix]
# Kills at every labelled point twice, then N times at random (200 by default). No new run starts after M minutes.
# Writes artifacts/reports/kill-cycles.md. Fails unless every run has the bits of an undisturbed one.
kill_cycles() {
  local cycles=200 minutes=1440 seed=1 no_matrix=''
  read_options '--cycles --minutes --seed' --no-matrix "$@"
  require mosquitto
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_KILL_CYCLES=$cycles FLAMEEDGE_KILL_MINUTES=$minutes FLAMEEDGE_KILL_SEED=$seed FLAMEEDGE_KILL_MATRIX=$((no_matrix ? 0 : 1)) \
    run_kills kill=cycles
  if [ -s "$work/table" ]; then
    write_report kill-cycles arguments="--cycles $cycles --minutes $minutes --seed $seed${no_matrix:+ --no-matrix}"
  fi
  return "$code"
}

# ./test long mode-kills [--mode NAME] [--quick]
# Kills trainer and aggregator at labelled points and at random; in a hybrid job, a group's leader and another member.
# Writes artifacts/reports/mode-kills.md. --mode runs only the modes whose name contains NAME.
# --quick has one run for each mode, with all labelled points and no random kills. It writes no report.
mode_kills() {
  local mode='' quick=''
  read_options --mode --quick "$@"
  require mosquitto
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_KILL_MODE=$mode FLAMEEDGE_KILL_QUICK=$quick run_kills kill=modes
  if [ -s "$work/table" ] && [ -z "$quick" ]; then
    write_report mode-kills arguments="${mode:+--mode $mode}"
  fi
  return "$code"
}

# ./test long mode-kills-quick
mode_kills_quick() {
  mode_kills --quick "$@"
}

# ./test long fleet-kills [--kills N] [--seed S]
# Kills agents, the controller, the broker, an agent with the broker, and an aggregator's agent for good: each N times (10 by default).
# Writes artifacts/reports/fleet-kills.md. Fails unless every job ends with the undisturbed bits and nothing ran twice at once.
fleet_kills() {
  local kills=10 seed=1
  read_options '--kills --seed' '' "$@"
  require mosquitto
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_KILL_CYCLES=$kills FLAMEEDGE_KILL_SEED=$seed run_kills kill=fleet-cycles
  if [ -s "$work/table" ]; then
    write_report fleet-kills arguments="--kills $kills --seed $seed"
  fi
  return "$code"
}

# ./test long leak-kills [--leaks N] [--faults N] [--seed S]
# Sensors send N leaks with QoS 1 (1,000 by default) during cuts, restarts and kills of the agent (200 by default). Takes 35 minutes.
# Fails unless each leak is in the journal once and reaches the webhook, within 3 s of the line's return after a cut of 2 s.
leak_kills() {
  local leaks=1000 faults=200 seed=1
  read_options '--leaks --faults --seed' '' "$@"
  require mosquitto
  use_native_agent
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_LEAKS=$leaks FLAMEEDGE_LEAK_FAULTS=$faults FLAMEEDGE_SEED=$seed \
    run_explicit Scenarios -trait long=leak-kills -showLiveOutput
}

# ./test long cluster-faults [--times N] [--rabbitmq FOLDER]
# Kills and silences each node of NATS N times (3 by default; a minute each), and kills them in a secured fleet.
# FOLDER has rabbitmq-server of version 4, erl and epmd, and adds RabbitMQ behind haproxy. Writes artifacts/reports/clusters.md.
# Fails if a job has other bits, or a pause exceeds 15 s after a kill or 23 s after a node fell silent.
cluster_faults() {
  local times=3 rabbitmq='' traits=(-trait long=cluster-nats -trait long=cluster-secured)
  read_options '--times --rabbitmq' '' "$@"
  require nats-server
  [ -z "$rabbitmq" ] || traits+=(-trait long=cluster-rabbitmq)
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_CLUSTER_TIMES=$times FLAMEEDGE_RABBITMQ=$(realpath "${rabbitmq:-.}") \
    run_explicit Scenarios "${traits[@]}" -showLiveOutput | tee "$work/log"
  code=${PIPESTATUS[0]}
  sed -n 's/.*\[OUTPUT\] |/|/p' "$work/log" | sort >"$work/table"
  if [ -s "$work/table" ]; then
    write_report clusters arguments="--times $times${rabbitmq:+ --rabbitmq FOLDER}"
  fi
  return "$code"
}

# ./test long cluster-once
cluster_once() {
  cluster_faults --times 1 "$@"
}

# ./test long takeovers [--times N]
# Kills the active controller and the aggregator's agent N times (50 by default; half a minute each), and deletes their folders.
# Writes artifacts/reports/takeovers.md.
# Fails if a job has other bits, a worker ran twice at once, or a pause exceeds 15 s.
takeovers() {
  local times=50
  read_options --times '' "$@"
  require mosquitto
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_TAKEOVERS=$times run_explicit Scenarios -trait long=takeovers -showLiveOutput | tee "$work/log"
  code=${PIPESTATUS[0]}
  sed -n 's/.*\[OUTPUT\] |/|/p' "$work/log" >"$work/table"
  if [ -s "$work/table" ]; then
    write_report takeovers arguments="--times $times"
  fi
  return "$code"
}

# ./test long canoe-kills
# Kills target, helper, directory and broker at every labelled point and at random, each ten times or more.
# Writes artifacts/reports/canoe-kills.md. Needs the reference data. NO_BUILD=1 skips the build.
canoe_kills() {
  [ $# = 0 ] || usage
  require_data
  require mosquitto
  [ -n "${NO_BUILD:-}" ] || build tests/FlameEdge.Scenarios
  run_kills canoe-kill=cycles
  if [ -s "$work/table" ]; then
    write_report canoe-kills
  fi
  return "$code"
}

# ./test long fleet-storm [--minutes N]
# The broker restarts every 30 s, the line of one device drops every 20 s, and the agent of another is killed every minute.
# Runs for N minutes (30 by default, at least 12), and writes artifacts/reports/fleet-storm.md. Needs socat.
# Fails unless the model has the bits of an undisturbed run. The programs that are not killed may grow by 5 % after five minutes.
fleet_storm() {
  local minutes=30 restarts=0 drops=0 kills=0 code=0 rounds bits='those of an undisturbed run'
  local -A pids
  read_options --minutes '' "$@"
  require mosquitto socat
  build src/FlameEdge.Cli
  # A copy, so that a build during the run changes nothing.
  cp -r "$(dirname "$tool_dll")" "$work/program"
  cd "$work" || exit 1

  start_storm_fleet
  storm_job 10000000 >job.json
  sleep 5
  run_storm_command submit job.json || exit 1
  disturb_fleet $((minutes * 60))
  sleep 20
  run_storm_command stop storm
  sleep 15
  run_storm_command show storm --out disturbed >status.txt || fail "$(cat status.txt)"

  rounds=$(grep -o 'round [0-9]*' status.txt | head -1 | cut -d' ' -f2)
  storm_job "$rounds" >job.json
  dotnet program/flame-edge.dll run job.json --out undisturbed >run.txt 2>&1 || fail "$(tail -5 run.txt)"
  if ! cmp disturbed/model.parameters undisturbed/model.parameters; then
    bits='**others than those of an undisturbed run**'
    code=1
  fi

  memory_growth controller 2 >table
  memory_growth agent 3 >>table
  awk -F'|' '$5 + 0 > 5 { exit 1 }' table || code=1
  write_report fleet-storm arguments="--minutes $minutes" minutes="$minutes" restarts="$restarts" drops="$drops" kills="$kills" \
    rounds="$rounds" bits="$bits"
  show_report
  grep -hi error boss.log a.log | sort | uniq -c | sort -rn | head -5
  return "$code"
}

start_storm_fleet() {
  local name row
  start_broker "$(random_port)" 'max_packet_size 1048576'
  line_port=$((port + 20000))
  socat "TCP-LISTEN:$line_port,bind=127.0.0.1,reuseaddr,fork" "TCP:127.0.0.1:$port" 2>/dev/null &
  pids[line]=$!
  dotnet program/flame-edge.dll controller --name boss --state boss --broker "$url" >boss.log 2>&1 &
  pids[boss]=$!
  for name in a b c; do
    echo x,y,label >"$name.csv"
    for row in $(seq 60); do
      echo "$((row * 7 % 11)),$((row % 5 + 1)),$(((row * 7 % 11 + row % 3) > 5))"
    done >>"$name.csv"
    mkdir -p "$name/data"
    cp "$name.csv" "$name/data/"
    echo "{\"datasets\":[{\"name\":\"$name\",\"path\":\"$name.csv\",\"label\":\"label\"}]}" >"$name.json"
    start_storm_agent "$name"
  done
}

# Agent b connects through the line that drops.
start_storm_agent() {
  local broker=$url
  [ "$1" != b ] || broker=mqtt://127.0.0.1:$line_port
  dotnet program/flame-edge-agent.dll serve --name "$1" --config "$1.json" --state "$1/state" --data "$1/data" --broker "$broker" \
    >>"$1.log" 2>&1 &
  pids[$1]=$!
}

# storm_job ROUNDS
storm_job() {
  cat <<JOB
{"job":"storm","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
"channels":[{"name":"param","pair":["trainer","aggregator"]}]},
"datasets":[{"name":"a","path":"a.csv","label":"label"},{"name":"b","path":"b.csv","label":"label"},
{"name":"c","path":"c.csv","label":"label"}],
"model":{"kind":"softmax","input":[2],"classes":2},"rounds":{"count":$1,"quorum":"all"}}
JOB
}

run_storm_command() {
  dotnet program/flame-edge.dll job "$@" --name desk --controller boss --timeout 120 --broker "$url"
}

# disturb_fleet SECONDS: also writes the memory of the controller and of agent a into memory.txt.
disturb_fleet() {
  local second
  for second in $(seq "$1"); do
    sleep 1
    if ((second % 30 == 0)); then
      stop TERM "$broker_pid"
      restart_broker
      restarts=$((restarts + 1))
    fi
    if ((second % 20 == 10)); then
      pkill -P "${pids[line]}"
      drops=$((drops + 1))
    fi
    if ((second % 60 == 45)); then
      stop KILL "${pids[c]}"
      start_storm_agent c
      kills=$((kills + 1))
    fi
    if ((second % 10 == 5)); then
      echo "$second $(resident_bytes "${pids[boss]}") $(resident_bytes "${pids[a]}")" >>memory.txt
    fi
  done
}

# memory_growth PROGRAM COLUMN: a row of the report. The first minute is left out.
memory_growth() {
  local first last
  first=$(awk -v column="$2" '$1 > 60 && $1 <= 360 { print $column }' memory.txt | median)
  last=$(awk -v column="$2" -v from=$((minutes * 60 - 300)) '$1 > from { print $column }' memory.txt | median)
  awk -v name="$1" -v first="$first" -v last="$last" 'BEGIN {
    printf "| %s | %.1f | %.1f | %+.1f %% |\n", name, first / 1048576, last / 1048576, (last - first) * 100 / first }'
}
