# shellcheck shell=bash
# The upgrade of a running fleet.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh
# shellcheck source=tests/long/service-checks.sh
. tests/long/service-checks.sh
# shellcheck source=tests/long/upgrade-secured.sh
. tests/long/upgrade-secured.sh
# shellcheck source=tests/long/upgrade-stored.sh
. tests/long/upgrade-stored.sh

# ./test long upgrade [--order documented|reverse] [--fleet plain|secured]
# A fleet of the newest release has a standby, three gateways, a running and a repeating job, and an open alarm about a borrowed fault.
# It is upgraded program by program during a job, which must wait for the last gateway. Fails if the alarm ends, anything stored is lost,
# a message lacks its remedy, or the job ends with other bits than an undisturbed run of that release.
# Without --order, it takes both orders. Needs mosquitto and jq.
# The secured fleet has certificates, rights and a bridge. It takes only the documented order.
upgrade() {
  release=${released_commits[-1]} has_old_rights=''
  upgrade_fleets "$@"
}

# ./test long upgrade-rights [--order documented|reverse] [--fleet plain|secured]
# The same with a fleet of 0.5.0, which uses other topics. The secured fleet gets new rights and a new bridge at the end.
upgrade_rights() {
  release=b2d5782f has_old_rights=1
  upgrade_fleets "$@"
}

upgrade_fleets() {
  local order='' fleet=''
  read_options '--order --fleet' '' "$@"
  [[ $order =~ ^(documented|reverse|)$ && $fleet =~ ^(plain|secured|)$ && $fleet$order != securedreverse ]] || usage
  prepare_upgrade
  for order in ${order:-documented reverse}; do
    [ "$fleet" = secured ] || (upgrade_fleet plain "$order") || exit 1
    [[ $fleet = plain || $order = reverse ]] || (upgrade_fleet secured "$order") || exit 1
  done
}

prepare_upgrade() {
  require mosquitto mosquitto_pub mosquitto_sub jq
  build src/FlameEdge.Cli
  use_release "$release"
  old=$builds/$release
}

# upgrade_fleet VARIANT ORDER: call it in a subshell, with which its programs end. A variant has four functions.
# VARIANT_brokers starts the brokers. VARIANT_options NAME prints how a client connects, one word a line. NAME is that of a program,
# 'operator', or 'mqtt GATEWAY' for mosquitto's clients at that gateway's broker. VARIANT_settings GATEWAY prints more keys for its file.
# VARIANT_last_steps follows the upgrade of programs that needed other rights.
upgrade_fleet() {
  variant=$1 order=$2 work=$work/$1-$2 rounds=240
  local held
  local -A running
  mkdir "$work" && cd "$work" && touch log last || exit 1
  trap end_upgrade EXIT
  echo "== $variant fleet, $order order"
  "${variant}_brokers"
  start_old_fleet
  start_job disturbed
  "upgrade_in_${order}_order"
  require_same_bits disturbed
  check 'no upgrade is left' problems_are '[]'
  [ -z "$has_old_rights" ] || "${variant}_last_steps"
  require_all_stored
  require_alarm 'the whole upgrade'
  rm gw-2/worn
  check 'the alarm ends after the repair' grep -qx 0 alarms
}

plain_brokers() {
  start_broker "$(random_port)"
}

plain_options() {
  if [ "$1" = mqtt ]; then
    printf '%s\n' -p "$port"
  else
    printf '%s\n' --broker "$url"
  fi
}

plain_settings() {
  echo '{}'
}

plain_last_steps() {
  :
}

upgrade_in_documented_order() {
  end_program standby
  start_controller "$root" controller
  check 'the problems name each gateway' problems_are '["upgrade gw-1", "upgrade gw-2", "upgrade gw-3"]'
  check 'all workers pause' job_is '.state == "waiting" and .workers == {paused: 4}'
  note_round
  require_alarm "the controller's upgrade"

  start_controller "$old" standby --standby
  check 'an old standby is named' problems_are '["upgrade gw-1", "upgrade gw-2", "upgrade gw-3", "upgrade standby"]'
  upgrade_gateway 2
  upgrade_gateway 1
  require_no_round
  check 'the old standby has not taken over' retained gw-1 fleet/standby/birth .standby
  check 'it is offered no copy' retained gw-1 fleet/controller/birth '.copy == null'
  start_controller "$root" standby --standby
  check 'the upgraded standby gets a copy' retained gw-1 fleet/standby/birth '.protocol > 0 and .copy'

  check 'the problems name the last gateway' problems_are '["upgrade gw-3"]'
  check 'the job names it too' job_is '.reason | startswith("upgrade gw-3:")'
  upgrade_gateway 3
}

# The standby is stopped only for the controller's restart, in which it would take over.
upgrade_in_reverse_order() {
  upgrade_gateway 3
  check 'the agent names the remedy' grep -q 'upgrade the controller' gw-3.log
  check 'the job names it too' job_is '.state == "waiting" and (.reason | contains("upgrade the controller"))'
  note_round
  upgrade_gateway 2
  upgrade_gateway 1
  require_no_round

  end_program standby
  start_controller "$root" controller
  check 'the job goes on' job_is ".round > $held"
  start_controller "$old" standby --standby
  check 'an old standby is named' problems_are '["upgrade standby"]'
  end_program standby
}

# gw-1 has labels of a worn bearing. gw-2 borrows that fault, and then has it.
start_old_fleet() {
  local number
  start_controller "$old" controller
  check 'the controller is in charge' retained gw-1 fleet/controller/birth '.epoch > 0'
  start_controller "$old" standby --standby
  for number in 1 2 3; do
    write_gateway "$number"
    start_gateway "$old" "$number"
  done
  for number in 1 2; do
    start_sensor "$number"
  done
  check 'the standby has a copy' retained gw-1 fleet/standby/birth .copy
  check 'the sensors are seen' operator "$old" learn pump
  submit_presses undisturbed
  check 'gw-1 has usual windows' has_class 1 '.name == "ok" and .rows >= 100'
  touch gw-1/worn
  check 'gw-1 has labels of the fault' has_class 1 '.name == "bearing" and .rows >= 40'
  rm gw-1/worn
  check 'gw-2 borrows the fault' has_borrowed
  check 'the undisturbed job completes' job_is '.state == "completed"' undisturbed
  operator "$old" job show undisturbed --out undisturbed >>log || fail "The model cannot be fetched: $(tail log)"

  touch gw-2/worn
  check 'gw-2 raises the alarm' has_alarm
  record_alarms
  store_with_old_fleet
}

start_job() {
  submit_presses "$1"
  check "the job $1 runs" job_is '.round >= 3' "$1"
}

require_same_bits() {
  check "the job $1 completes by itself" job_is '.state == "completed"' "$1"
  operator "$root" job show "$1" --out "$1" >>log || fail "The model cannot be fetched: $(tail log)"
  cmp undisturbed/model.parameters "$1/model.parameters" || fail "The job $1 has other bits than an undisturbed run."
  echo "ok: the job $1 has the bits of an undisturbed run"
}

write_gateway() {
  mkdir -p "gw-$1/data"
  cp "$root/samples/three-machines/press-$1.csv" "gw-$1/data/gw-$1.csv"
  "${variant}_settings" "gw-$1" | jq --argjson number "$1" '. + if $number == 3 then {} else {
    telemetry: [{ name: "pump", filter: "hall-\($number)/+/data", deviceLevel: 1, fields: ["vib", "temp"], window: { samples: 2 },
      classes: ["ok", "bearing"], label: { field: "state" } }],
    monitors: [{ dataset: "pump", model: "pump", alarm: { raiseAfter: "3s", clearAfter: "3s" } }] } end' >"gw-$1/agent.json"
}

# Only an upgraded controller pauses a job. Otherwise the job must need all gateways.
# submit_presses JOB [CHECKOUT]
submit_presses() {
  local quorum=51%
  [ "$order" = documented ] || quorum=100%
  sed -e "s/^job: .*/job: $1/; s/press-/gw-/g; s/^model: .*/model: { kind: mlp, hidden: [64] }/" \
    -e "s/^training: .*/training: { learningRate: 0.05, epochs: 10 }/; s/^rounds: .*/rounds: { count: $rounds, quorum: $quorum }/" \
    "$root/samples/three-machines/job.yaml" >"$1.yaml"
  operator "${2:-$old}" job submit "$1.yaml" >>log || fail "The job is refused: $(tail log)"
}

# Only gw-1 labels the fault.
start_sensor() {
  local options
  mapfile -t options < <("${variant}_options" mqtt "gw-$1")
  mosquitto_pub "${options[@]}" -l -t "hall-$1/pump-$1/data" < <(
    while sleep 0.1; do
      wear=0 state=',"state":"ok"'
      [ ! -e "gw-$1/worn" ] || wear=1 state=',"state":"bearing"'
      [ "$wear$1" != 12 ] || state=''
      echo "{\"vib\":$((200 + 30 * $1 + 220 * wear + RANDOM % 40)),\"temp\":$((500 + 70 * wear + RANDOM % 17))$state}" || exit
    done
  ) &
}

# Writes the length of each message. An empty one ends the alarm.
record_alarms() {
  local options
  mapfile -t options < <("${variant}_options" mqtt gw-2)
  mosquitto_sub "${options[@]}" -q 1 -t flameedge/live/gw-2/pump/pump-2/alarm -F %l >alarms &
}

# start_program NAME PROGRAM ARGUMENT…: ends the program of that name first. Each start has a new log.
start_program() {
  local options
  end_program "$1"
  mapfile -t options < <("${variant}_options" "$1")
  dotnet "${@:2}" --name "$1" --state "$1/state" "${options[@]}" >"$1.log" 2>&1 &
  running[$1]=$!
}

end_program() {
  [ -n "${running[$1]:-}" ] || return 0
  stop TERM "${running[$1]}"
  cat "$1.log" >>"$1.earlier"
  : >"$1.log"
  unset "running[$1]"
}

# start_controller CHECKOUT NAME [OPTION…]
start_controller() {
  start_program "$2" "$1/$tool_dll" controller "${@:3}"
}

# start_gateway CHECKOUT NUMBER
start_gateway() {
  start_program "gw-$2" "$1/$agent_dll" serve --config "gw-$2/agent.json" --data "gw-$2/data"
}

upgrade_gateway() {
  start_gateway "$root" "$1"
  check "gw-$1 is upgraded" retained "gw-$1" "fleet/gw-$1/birth" ".commit != \"$release\""
  require_alarm "the upgrade of gw-$1"
}

# Waits for longer than clearAfter, a lease and a standby's patience. The state of the device must be a new one.
require_alarm() {
  local options
  sleep 20
  mapfile -t options < <("${variant}_options" mqtt gw-2)
  mosquitto_pub "${options[@]}" -q 1 -r -n -t flameedge/live/gw-2/pump/pump-2/state
  check "the monitor names the fault after $1" retained gw-2 live/gw-2/pump/pump-2/state '.class == "bearing"'
  check "the fault stays borrowed after $1" has_borrowed
  if ! has_alarm >/dev/null || [ ! -s alarms ] || grep -qx 0 alarms; then
    fail "The alarm has lapsed after $1."
  fi
}

note_round() {
  held=$(retained gw-1 "job/disturbed/controller/state" .round)
  [ "$held" -lt "$rounds" ] || fail 'The job has ended before the upgrade. Give it more rounds.'
}

require_no_round() {
  job_is ".state == \"waiting\" and .round == $held" >/dev/null || fail "The job has not waited after round $held."
  echo "ok: the job waits after round $held"
}

# operator CHECKOUT ARGUMENT…
operator() {
  local options
  mapfile -t options < <("${variant}_options" operator)
  dotnet "$1/$tool_dll" "${@:2}" "${options[@]}" --timeout 60 2>&1
}

# retained GATEWAY TOPIC FILTER: prints what jq makes of the message, and fails if that is false or missing.
retained() {
  local options message
  mapfile -t options < <("${variant}_options" mqtt "$1")
  message=$(mosquitto_sub "${options[@]}" -t "flameedge/$2" -C 1 -W 10) && [ -n "$message" ] || return 1
  echo "$message" >last
  jq -e "$3" <<<"$message"
}

job_is() {
  retained gw-1 "job/${2:-disturbed}/controller/state" "$1"
}

problems_are() {
  retained gw-1 live/_fleet/problems "[.problems[] | select(.kind == \"upgrade\") | .text | split(\":\")[0]] | sort == $1"
}

has_class() {
  retained "gw-$1" "fleet/gw-$1/state" "any(.. | objects; $2)"
}

has_borrowed() {
  has_class 2 '.name == "bearing" and .rows == 0 and .from'
}

has_alarm() {
  retained gw-2 live/gw-2/pump/pump-2/alarm '.text | contains("bearing")'
}

end_upgrade() {
  [ $? = 0 ] || tail -n 15 last ./*.log >&2
  cd "$root" && clean_up
}
