# shellcheck shell=bash
# What service.sh and its guest share. $work/log has the line with the page's address.
# shellcheck disable=SC2154 # Both set $work.

# check CLAIM COMMAND…: waits up to five minutes for the command to succeed.
check() {
  local until=$((SECONDS + 300))
  until "${@:2}" >"$work/checked" 2>&1; do
    [ "$SECONDS" -lt "$until" ] || fail "Not true: $1. $(tail -n 20 "$work/checked" "$work/log")"
    sleep 2
  done
  echo "ok: $1"
}

# send_pumps COUNT OPTION…: each job is mosquitto_pub itself, because without its broker it can outlive its input.
send_pumps() {
  local number
  for number in $(seq "$1"); do
    mosquitto_pub "${@:2}" -l -t "hall/pump-$number/data" < <(print_readings) &
  done
}

# The pump has a leak while the file $work/wet exists.
print_readings() {
  local leak
  while sleep 1; do
    leak=false
    [ ! -e "$work/wet" ] || leak=true
    echo "{\"amps\":$((200 + RANDOM % 20)),\"bar\":$((50 + RANDOM % 9)),\"heat\":$((600 + RANDOM % 30)),\"leak\":$leak}" || break
  done
}

page() {
  sed -n 's/^Page: //p' "$work/log" | head -n 1
}

# get PATH: opens the page's address as a new browser would, and then asks for the path.
get() {
  rm -f "$work/cookies"
  curl -sfL -m 60 -c "$work/cookies" "$(page)" >/dev/null && curl -sfN -m 60 -b "$work/cookies" "$(page | cut -d'?' -f1)$1"
}

# Prints the minutes in which the first pump has a window.
history_minutes() {
  local id
  # The stream has no end, so a pipe would wait for the time limit of curl.
  id=$(grep -m 1 -o '[a-z0-9-]*/pump/pump-1"' <(get api/devices) | head -n 1)
  get "api/history?id=${id%?}&hours=168" | grep -o '"times":[^]]*' | grep -o '[0-9-]*T[0-9]*:[0-9]*' | uniq
}

# The agent stores a minute when it is over.
has_history() {
  history_minutes >"$work/history" && [ "$(wc -l <"$work/history")" -ge 3 ]
}

has_same_history() {
  history_minutes | grep -qxF "$(sed -n 1,2p "$work/history")"
}

# steps_of PAGE HEADING NUMBER: prints that block of commands.
steps_of() {
  awk -v heading="## $2" -v number="$3" '/^## / { here = $0 == heading } /^```/ { on = here && $0 == "```sh" && ++count == number; next }
    on { print; found = 1 } END { if (!found) print "false" }' "$1"
}
