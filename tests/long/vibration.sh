# shellcheck shell=bash
# Raw vibration, from the search to a borrowed alarm.
# shellcheck source=tests/long/live.sh
. tests/long/live.sh

# ./test long live-vibration [--built]
# Two gateways run watch with no setting. They get recordings of a gearbox as arrays: one without load, one at 80 %.
# The first gets one label. Fails if the second warns of the broken tooth while it is sound, or does not warn when it is broken.
# Needs the reference data. --built uses the tool as it is. Takes five minutes.
live_vibration() {
  local built='' gateway from
  read_options '' --built "$@"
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
