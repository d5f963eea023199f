# shellcheck shell=bash
# Rows that use a released version. BASE is a built checkout of it.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh
# shellcheck source=tests/long/live.sh
. tests/long/live.sh
# shellcheck source=tests/long/service-checks.sh
. tests/long/service-checks.sh

# ./test long sites-released [COMMIT…]
# Each release stores two Canoe sites. They go on with today's code, and one borrows from the other.
# By default all releases. Needs mosquitto and the whole history.
sites_released() {
  local release releases=("$@")
  [ $# != 0 ] || releases=("${released_commits[@]}")
  build src/FlameEdge.Cli
  start_broker "$(random_port)"
  write_sites_job
  for release in "${releases[@]}"; do
    use_release "$release"
    run_sites "$release" "$builds/$release" --set canoe.batches=5
    run_sites "$release" "$root" --resume
    require_help "$release"
  done
}

# The third class comes to site 0 twenty batches after its warm-up.
write_sites_job() {
  local site
  for site in 0 1; do
    awk -v site="$site" 'BEGIN {
      print "x,y,label"
      for (row = 0; row < 16 * 110; row++) {
        label = row % (site == 1 || row >= 16 * 70 ? 3 : 2)
        print 2 * (label % 2) + rand() "," 2 * (label == 2) + rand() "," label
      }
    }' >"$work/rows-$site.csv"
  done
  cat >"$work/sites.yaml" <<JOB
job: sites
topology:
  roles: [{ name: site, isDataConsumer: true }, { name: directory }]
  channels:
    - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
    - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
datasets:
  - { name: rows-0, path: rows-0.csv, label: label, classes: 3 }
  - { name: rows-1, path: rows-1.csv, label: label, classes: 3 }
model: { kind: mlp, hidden: [24, 12] }
training: { batchSize: 16 }
canoe: { classes: [ok, leak, bearing] }
JOB
}

# run_sites NAME CHECKOUT [OPTION…]: runs each worker with the tool of the checkout until the job ends.
run_sites() {
  local worker workers=(site_0 site_1 directory_0) running=()
  mkdir -p "$work/$1"
  for worker in 0 1 2; do
    timeout 300 dotnet "$2/$tool_dll" run "$work/sites.yaml" --broker "$url" --prefix "$1" --worker "${workers[worker]}" \
      --out "$work/$1/${workers[worker]}" "${@:3}" >"$work/$1/${workers[worker]}.log" 2>&1 &
    running+=($!)
  done
  for worker in 0 1 2; do
    wait "${running[worker]}" || fail "$(cat "$work/$1/${workers[worker]}.log")"
  done
}

require_help() {
  local site
  for site in site_0 site_1; do
    grep -q '"event":"restored".*"batch":5' "$work/$1/$site/events.jsonl" || fail "$1: $site did not go on: $(cat "$work/$1/$site.log")"
  done
  grep -q '"accepted":true' "$work/$1/site_0/events.jsonl" || fail "$1: site_0 got no help: $(cat "$work/$1"/*.log)"
  echo "$1: both sites went on at batch 5, and site_0 uses the help of site_1"
}

# ./test long released-state BASE [JOB]
# Kills each job of tests/FlameEdge.Cli.Tests/Released in its third round, and keeps its state beside it. JOB names one folder.
# model.parameters is what the same version ends with when it resumes, and runtime.txt names what it trained on.
# BASE is a built checkout of the released version. Needs mosquitto_pub.
released_state() {
  set -e
  local tool job
  [[ $# = 1 || $# = 2 ]] || usage
  tool=$(realpath "$1")/$tool_dll
  cd tests/FlameEdge.Cli.Tests/Released
  for job in ${2:-*/}; do
    keep_killed_run "${job%/}"
  done
}

keep_killed_run() {
  local job=$1 telemetry=()
  if [ -f "$job/telemetry.json" ]; then
    # A stop writes the rows collected so far, which a kill may lose.
    telemetry=(--telemetry "$job/telemetry.json")
    run_until_round 1 TERM "${telemetry[@]}"
    telemetry+=(--resume)
  fi
  run_until_round 3 KILL "${telemetry[@]}"
  [ ! -f "$work/$job/result.json" ] || fail "$job was over before it could be killed."
  tar -czf "$job/state.tar.gz" -C "$work/$job" state
  dotnet "$tool" run "$job/job.yaml" --out "$work/$job" --resume "${telemetry[@]}" >/dev/null
  cp "$work/$job/model.parameters" "$job/"
  sed -nE 's/^  "runtime": "(.*)",?$/\1/p' "$work/$job/result.json" >"$job/runtime.txt"
}

# run_until_round ROUND SIGNAL [OPTION…]: runs $job until its progress shows the round.
run_until_round() {
  local round=$1 signal=$2 pid line
  mkfifo "$work/progress"
  dotnet "$tool" run "$job/job.yaml" --out "$work/$job" "${@:3}" >"$work/progress" &
  pid=$!
  while read -r -t 60 line; do
    case $line in
      "broker "*) [ "$signal" = KILL ] || publish_press "$(sed -E 's/.*-p ([0-9]+).*/\1/' <<<"$line")" & ;;
      *"round $round/"*) break ;;
    esac
  done <"$work/progress"
  stop "$signal" "$pid"
  rm "$work/progress"
}

# publish_press PORT: the messages of a press, for some seconds.
publish_press() {
  local message
  awk 'BEGIN {
    state = 9
    for (message = 0; message < 1000; message++) {
      state = (state * 16807) % 2147483647
      worn = int(message / 16) % 2
      printf "{\"temperature\":%.2f,\"vibration\":%.3f}\n", 20 + 5 * worn + state % 300 / 100, 1.2 * worn + state % 700 / 1000
    } }' |
    while read -r message && echo "$message"; do
      sleep 0.005
    done | timeout 10 mosquitto_pub -V 5 -p "$1" -t plant/press -l
}

# ./test long released-telemetry BASE
# Writes into tests/FlameEdge.LiteDb.Tests/Released: before.tar.gz after 60 readings of each sensor, and after.tar.gz after 60 more.
# later.txt has these later messages, each behind its topic.
# BASE is a built checkout of the released version. PORT sets the broker's port. Needs mosquitto and mosquitto_pub.
released_telemetry() {
  set -e
  local agent
  [ $# = 1 ] || usage
  agent=$(realpath "$1")/$agent_dll
  cd tests/FlameEdge.LiteDb.Tests/Released
  start_broker "${PORT:-21889}"
  printf '{ "name": "edge", "telemetry": %s }' "$(cat telemetry.json)" >"$work/agent.json"
  sensor_messages 1 60 >"$work/first.txt"
  sensor_messages 61 120 >later.txt
  collect_store before.tar.gz <"$work/first.txt"
  collect_store after.tar.gz <later.txt
}

# sensor_messages FROM TO: the values are quarters, so that sums are exact on every processor.
sensor_messages() {
  awk -v from="$1" -v to="$2" 'BEGIN { for (i = from; i <= to; i++) {
    if (i % 10 == 1) {
      printf "plant/a/label %s\nplant/b/label %s\n", int(i / 10) % 2 ? "load" : "idle", int(i / 20) % 2 ? "load" : "idle"
    }
    time = 1000000 + 200 * i + (i % 25 == 0 ? 5000 : 0)
    printf "plant/a/data {\"t\":%d,\"current\":[%.2f,%.2f],\"speed\":{\"x\":[%d,%d]}}\n", time, i / 4, i / 2, i % 7, i % 5
    printf "plant/b/data {\"t\":%d,\"current\":%.2f,\"speed\":{\"x\":%d}}\n", 1000000 + 100 * i, 100 + i / 4, i % 3
    printf "plant/pump/log %d,text,%.2f\n", i, (i * i % 53) / 4 } }'
}

# collect_store ARCHIVE: packs what the agent has kept after the messages on standard input.
collect_store() {
  local pid topic message
  dotnet "$agent" serve --config "$work/agent.json" --broker "$url" --state "$work/state" >"$work/agent.log" 2>&1 &
  pid=$!
  sleep 5
  while read -r topic message; do
    mosquitto_pub -p "$port" -t "$topic" -m "$message"
  done
  sleep 2
  stop TERM "$pid"
  tar -czf "$1" -C "$work/state" agent
}

# ./test long operator-steps [--base BASE]
# A gateway of 7779a861 borrows a fault. It is upgraded, goes back, is upgraded again, and moves to another folder and host name.
# Fails if it loses its history, labels, borrowed fault, journal or a waiting message. Takes ten minutes.
# Backup and restore are the commands of docs/backup.md; service-guest runs those of the service.
# BASE is a built checkout of 7779a861; without it, one is built.
operator_steps() {
  local base='' gateway folder=$work/first device=flameedge/live/gw-2/pump/pump-2 moment past
  read_options --base '' "$@"
  require mosquitto mosquitto_pub mosquitto_sub jq socat
  build src/FlameEdge.Cli
  [ -n "$base" ] || use_release 7779a861
  base=$(realpath "${base:-$builds/7779a861}")
  start_broker "$(random_port)"
  borrow_with_release

  back_up
  run_gateway "$root" 'flame-edge watch'
  has_all 'the upgrade'
  stop TERM "$gateway"
  restore_with "$base"
  has_all 'going back'
  stop TERM "$gateway"

  run_gateway "$root" "flame-edge watch --notify http://127.0.0.1:$((port + 1))/hook"
  raise_borrowed_alarm
  mosquitto_pub -p "$port" -q 1 -t "$device/command" -m 'note greased'
  check 'the journal has a note' has_note
  back_up
  start_webhook
  restore_with "$root" unshare -ru bash -c 'hostname spare && exec "$@"' bash
  has_all 'the move'
  check 'the journal has moved' has_note
  check 'the waiting alarm is sent' grep -qs 'looks like bearing' "$work/webhook"
}

# The helper is stopped at the end, so the gateway cannot borrow the fault again.
borrow_with_release() {
  local number helper
  for number in 1 2; do
    mkdir "$work/gw-$number"
    send_pump "$number" | mosquitto_pub -p "$port" -l -t "hall/pump-$number/data" &
  done
  mkdir "$folder"
  run_gateway "$base" "flame-edge watch 'hall/pump-2/#' --name gw-2 --broker $url --listen 5s"
  wait_for 180 controller grep -q 'runs here' "$work/log"
  in_gateway 1 watch 'hall/pump-1/#' --name gw-1 --broker "$url" --listen 5s --port 0 &
  helper=$!
  sleep 40
  (cd "$folder" && dotnet "$base/$tool_dll" learn pump) || exit 1
  sleep 60
  mosquitto_pub -p "$port" -q 1 -t "$device/answer" -m ok
  touch "$work/gw-1/worn"
  sleep 65
  mosquitto_pub -p "$port" -q 1 -t flameedge/live/gw-1/pump/pump-1/answer -m '{"class":"bearing","add":true,"before":"ok"}'
  check 'the released gateway borrows the fault' has_borrowed
  stop TERM "$helper"
  moment=$(date -u +%FT%TZ)
  past=$(read_past)
}

# run_gateway CHECKOUT COMMANDS [WRAPPER…]: removes the retained state first, so that only this run can pass a check.
run_gateway() {
  local tool="flame-edge() { exec dotnet '$1/$tool_dll' \"\$@\" --port 0; }"
  mosquitto_pub -p "$port" -q 1 -r -n -t flameedge/fleet/gw-2/state
  "${@:3}" bash -ec "$tool; cd '$folder'; $2" >"$work/log" 2>&1 &
  gateway=$!
}

back_up() {
  stop TERM "$gateway"
  env -C "$folder" bash -ec "$(steps_of docs/backup.md 'Back up' 1)" || exit 1
}

# restore_with CHECKOUT [WRAPPER…]: the old folder is deleted, and only the backup comes along.
restore_with() {
  local machine
  machine=$(mktemp -d -p "$work")
  mv "$folder/../gateway.tar.gz" "$machine" && rm -r "$folder" || exit 1
  folder=$machine/home
  mkdir "$folder"
  run_gateway "$1" "$(steps_of docs/backup.md Restore 1)" "${@:2}"
  folder=$machine/restored
}

has_all() {
  check "history and labels survive $1" has_past
  check "the borrowed fault survives $1" has_borrowed
}

read_past() {
  (sleep 1 && mosquitto_pub -p "$port" -q 1 -t "$device/command" -m "history 1h until $moment a1") &
  mosquitto_sub -p "$port" -t "$device/history" -W 5 2>/dev/null | jq -sc '{ rows: [.[].rows[]?], labels: [.[].labels[]?] }'
}

# Only one window of each minute is stored.
has_past() {
  read_past | jq -e --argjson past "$past" '(.rows | length) > 1 and .rows - $past.rows == [] and .labels != [] and .labels == $past.labels'
}

has_borrowed() {
  mosquitto_sub -p "$port" -t flameedge/fleet/gw-2/state -C 1 -W 5 | grep '"name":"bearing","rows":0,"from"'
}

has_note() {
  dotnet "$tool_dll" alarms --broker "$url" --agent gw-2 | grep greased
}

# The site needs 25 usual windows first.
raise_borrowed_alarm() {
  has_all 'the second upgrade'
  sleep 70
  touch "$work/gw-2/worn"
  wait_for 180 'borrowed alarm' grep -q 'ALARM.*looks like bearing' "$work/log"
  rm "$work/gw-2/worn"
}

start_webhook() {
  printf 'HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n' >"$work/reply"
  env -C "$work" socat -t 5 "TCP-LISTEN:$((port + 1)),bind=127.0.0.1,fork,reuseaddr" SYSTEM:'timeout 2 cat >>webhook; cat reply' &
}
