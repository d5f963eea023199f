# shellcheck shell=bash
# What the fleet of upgrade.sh has stored: the versions of a repeating job, a configuration, labels, the history and the journal.
# shellcheck disable=SC2154 # upgrade.sh and common.sh set these variables.

# Each run has another number of rounds, so that it leaves another model.
run_monthly() {
  operator "$1" job submit monthly.yaml --set fleet.repeat=30d --set "rounds.count=$(($2 + 10))" >>log || fail "Refused: $(tail log)"
  check "run $2 of the repeating job leaves a version" job_is ".state == \"completed\" and (.versions | length) == $2" monthly
}

store_with_old_fleet() {
  sed 's/^job: .*/job: monthly/; s/press-/gw-/g' "$root/samples/three-machines/job.yaml" >monthly.yaml
  run_monthly "$old" 1
  run_monthly "$old" 2
  operator "$old" fleet config gw-3 --set labels.hall=south >>log || fail "The configuration is refused: $(tail log)"
  check 'gw-3 has the configuration' retained gw-1 fleet/gw-3/birth .labels.hall
  list_stored "$old" >stored-before
  [[ $(cut -d' ' -f1 stored-before | uniq | xargs) = 'version next-run configuration applied labels history journal' &&
    $(cat stored-before) != *null* ]] || fail "The old fleet has not stored everything: $(cat stored-before)"
}

require_all_stored() {
  local number minutes
  list_stored "$root" >stored-after
  ! grep -vxFf stored-after stored-before || fail 'The upgrade has lost what the lines above say.'
  echo "ok: all is still stored: $(cut -d' ' -f1 stored-before | uniq -c | xargs)"

  for number in 1 2; do
    mapfile -t minutes < <(history_of "$number")
    [ $(($(date -ud "${minutes[-1]}" +%s) - $(date -ud "${minutes[0]}" +%s))) = $((60 * (${#minutes[@]} - 1))) ] ||
      fail "gw-$number has not watched in each minute: ${minutes[*]}"
    echo "ok: gw-$number has watched in each of ${#minutes[@]} minutes"
  done

  run_monthly "$root" 3
  operator "$root" job show monthly --out monthly >>log || fail "The model cannot be fetched: $(tail log)"
  dotnet "$root/$tool_dll" model predict monthly/predictor.onnx "$root/samples/three-machines/today.csv" 2>scored >/dev/null
  check "its model knows new rows: $(grep accuracy scored)" grep -E 'accuracy (0\.[89]|1)' scored
}

# list_stored CHECKOUT: prints a line for each thing.
list_stored() {
  local version number
  for version in $(retained gw-1 job/monthly/controller/state '.versions[].name' | tr -d '"'); do
    operator "$1" job show "$version" --out fetched >>log || fail "$version cannot be fetched: $(tail log)"
    echo "version $version $(sha256sum <fetched/model.parameters)"
  done
  echo "next-run $(retained gw-1 job/monthly/controller/state .nextRun)"
  echo "configuration $(retained gw-1 fleet/gw-3/config .labels | xargs)"
  echo "applied $(retained gw-1 fleet/gw-3/birth .labels | xargs)"
  echo "labels $(retained gw-1 fleet/gw-1/state '[.. | objects | select(.name == "bearing") | .rows] | max')"
  for number in 1 2; do
    history_of "$number" | sed "s/^/history gw-$number /"
  done
  operator "$1" alarms --csv | sed '1d; s/^/journal /'
}

# history_of NUMBER: prints the minutes in which the pump of that gateway has a row.
history_of() {
  local options topic=flameedge/live/gw-$1/pump/pump-$1
  mapfile -t options < <("${variant}_options" mqtt "gw-$1")
  { sleep 1 && mosquitto_pub "${options[@]}" -q 1 -t "$topic/command" -m 'history 2h a1'; } &
  mosquitto_sub "${options[@]}" -t "$topic/history" -W 10 2>/dev/null | jq -r '.rows[]?[0][:16]' | sort -u | grep . ||
    fail "gw-$1 sends no history."
}
