# shellcheck shell=bash
# The variant 'secured' of upgrade.sh: a fleet of 'fleet init', whose gateway with the alarm is behind a bridge with TLS.
# shellcheck disable=SC2154 # upgrade.sh and common.sh set these variables.

secured_brokers() {
  port=$(random_port)
  site_port=$((port + 1))
  url=mqtts://localhost:$port
  init_fleet "$old" --agents gw-1,gw-2,gw-3 --controllers controller,standby --telemetry 'hall-1/+/data'

  # The check's own client. Its rules must survive the upgrade.
  dotnet "$old/$tool_dll" identity issue observer --folder fleet/identity >>log || fail "No certificate: $(tail log)"
  printf '%s\n' '' 'user observer' 'topic readwrite #' >>fleet/broker/acl
  (cd fleet/broker && exec mosquitto -c mosquitto.conf) >broker.log 2>&1 &
  broker_pid=$!
  sleep 1
  start_site "$old"
}

secured_options() {
  case "$*" in
    'mqtt gw-2') printf '%s\n' -p "$site_port" ;;
    mqtt*) client_options fleet/identity/issued/observer ;;
    gw-2) printf '%s\n' --broker "mqtt://127.0.0.1:$site_port" ;;
    gw-*) printf '%s\n' --broker "$url" ;;
    *) printf '%s\n' --config "fleet/$1/flame-edge.json" ;;
  esac
}

secured_settings() {
  jq --arg name "$1" --arg folder "$PWD/fleet/$1" '{ policy: "\($folder)/\(.policy)" }
    + if $name == "gw-2" then {} else { broker: (.broker | (.caFile, .certificateFile, .keyFile) |= "\($folder)/\(.)") } end' \
    "fleet/$1/agent.json"
}

# The steps of docs/upgrade.md#rights-and-bridges. The rights change while a job runs.
secured_last_steps() {
  local options before
  check 'doctor names the rights and their command' doctor_says 'BAD.*older release.*bridge.conf.*flame-edge fleet init'
  mapfile -t options < <(secured_options mqtt gw-1)
  mosquitto_sub "${options[@]}" -q 1 -t flameedge/live/gw-2/pump/pump-2/alarm -F %l >alarms-at-fleet &
  stop TERM "$site_pid"
  start_site "$root"
  require_alarm 'the change of the bridge'

  submit_presses later "$root"
  check 'a later job runs' job_is '.round >= 3' later
  before=$(connections)
  init_fleet "$root"
  kill -HUP "$broker_pid"
  job_is ".round < $rounds" later >/dev/null || fail 'The job has ended before the rights have changed. Give it more rounds.'
  sleep 1
  mapfile -t options < <(client_options fleet/gw-3/gw-3)
  mosquitto_sub "${options[@]}" -R -t 'flameedge/data/#' -F %t >read-by-gw-3 &
  require_same_bits later
  check 'no problem is left' retained gw-1 live/_fleet/problems '.count == 0'
  require_alarm 'the change of the rights'

  [ "$(connections)" = "$before" ] || fail 'A gateway has lost its connection.'
  if [ ! -s alarms-at-fleet ] || grep -qx 0 alarms-at-fleet; then
    fail "The alarm has lapsed at the fleet's broker."
  fi
  [ "$(cut -d/ -f7 read-by-gw-3 | grep -vx _all | sort -u)" = gw-3 ] || fail 'gw-3 reads messages for others, or none for itself.'
  echo 'ok: no gateway has lost its connection, and gw-3 reads only its own messages'
}

# init_fleet CHECKOUT [OPTION…]
init_fleet() {
  dotnet "$1/$tool_dll" fleet init --broker "$url" "${@:2}" >>log 2>&1 || fail "fleet init has failed: $(tail log)"
}

# start_site CHECKOUT: the file of 0.5.0 needs three lines for each other member.
start_site() {
  local file=$1/brokers/mosquitto/bridge.conf member
  {
    printf '%s\n' "listener $site_port 127.0.0.1" 'allow_anonymous true' 'persistence true' "persistence_location $PWD/" "user $(id -un)"
    sed -e "/gw-2/d; s/gw-1/gw-2/g; s/^address .*/address localhost:$port/" \
      -e "s|^#\(bridge_.*\) /etc/mosquitto/certs|\1 $PWD/fleet/gw-2|; s/\.crt$/.pem/" "$file"
    for member in gw-1 gw-3 standby; do
      sed -n "/^topic.*gw-2/s/gw-2/$member/p" "$file"
    done
  } >site.conf
  mosquitto -c site.conf >>site.log 2>&1 &
  site_pid=$!
  sleep 1
}

# client_options FILES: the path of a certificate and its key, without the ending.
client_options() {
  printf '%s\n' -h localhost -p "$port" --cafile fleet/identity/ca.pem --cert "$1.pem" --key "$1.key"
}

doctor_says() {
  grep "$1" <(operator "$root" doctor --state operator)
}

connections() {
  local number
  for number in 1 2 3; do
    retained gw-1 "fleet/gw-$number/alive" '[.session, .connection] | tostring'
  done
  grep -c ' as gw-2_bridge ' broker.log
}
