#!/usr/bin/env bash
# Runs in the guest of ./test long service-guest, once for each boot.
# The story 'upkeep' has two boots: upgrade, backup and purge. The story 'cards' has three: a good, a full and a read-only disk.
set -u
export DEBIAN_FRONTEND=noninteractive
work=/test
unit=flame-edge-watch
broker=mqtt://127.0.0.1
login=(--broker "$broker" --user plant --password-file /test/password)
cd "$work" || exit 1
# shellcheck source=tests/long/service-checks.sh
. ./service-checks.sh

fail() {
  echo "$1"
  journalctl --no-pager -n 40 -u 'flame-edge*'
  echo "The webhook has received: $(tail -c 4000 webhook 2>&1)"
  exit 1
}

must() {
  "$@" >said 2>&1 || fail "$* has failed: $(cat said)"
}

# refuses TEXT COMMAND…: the command fails with one line, and leaves nothing.
refuses() {
  if "${@:2}" >said 2>&1 || [ "$(wc -l <said)" != 1 ] || ! grep -e "$1" said; then
    fail "${*:2}: $(cat said)"
  fi
  must test ! -e "/etc/$unit" -a ! -e "/var/lib/$unit"
}

pid() {
  systemctl show --value -p MainPID "$unit"
}

is_back() {
  [[ $(pid) != "$1" && $(pid) != 0 ]] && has_same_history
}

# survives EVENT COMMAND…
survives() {
  local before
  before=$(pid)
  must "${@:2}"
  check "the same address shows the same history after $1" is_back "$before"
}

start_plant() {
  must systemctl start mosquitto
  send_pumps 2 -u plant -P secret-word -h 127.0.0.1
}

# Confirms a request only when it has the body, however slow the guest is.
take_request() {
  local line bytes=0
  while IFS= read -r line && [ "$line" != $'\r' ]; do
    [[ ${line,,} != content-length:* ]] || bytes=${line//[!0-9]/}
  done
  head -c "$bytes" >>webhook && cat reply
}

start_webhook() {
  printf 'HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n' >reply
  export -f take_request
  socat -t 60 TCP-LISTEN:9000,bind=127.0.0.1,fork,reuseaddr EXEC:'bash -c take_request' &
}

shows() {
  "${@:2}" | grep -e "$1"
}

install_tool() {
  echo secret-word >/test/password
  must mosquitto_passwd -c -b /etc/mosquitto/passwords plant secret-word
  printf '%s\n' 'listener 1883 127.0.0.1' 'password_file /etc/mosquitto/passwords' >/etc/mosquitto/conf.d/plant.conf
  start_webhook
  must apt-get install -y ./amd64/*.deb
  must test "$(pid)" = 0
  must systemd-analyze verify --man=no "$unit.service"
  must test ! -s said
  refuses --broker flame-edge service install --broker mqtt:/plant:x
  refuses sudo runuser -u nobody -- flame-edge service install "${login[@]}"
  refuses 9000 flame-edge service install "${login[@]}" --port 9000
  must flame-edge service install "${login[@]}" --notify http://127.0.0.1:9000/secret-hook 'hall/#'
  tee log <said
  check 'the dashboard runs before the broker' get ''
}

install_agent() {
  must apt-get install -y ./released/agent.deb
  cp /test/password /etc/flameedge/credentials
  cat >/etc/flameedge/agent.json <<JSON
{ "name": "press", "broker": { "url": "$broker", "user": "plant",
  "passwordFile": "/run/credentials/flame-edge-agent.service/credentials_password" } }
JSON
  must systemctl enable --now flame-edge-agent
  check 'the released agent joins' shows 'press.*ready' flame-edge fleet list
  must dpkg -i agent/agent.deb
  check 'it keeps its state in the upgrade' shows 'start number 2' journalctl -u flame-edge-agent
}

first_boot() {
  local first
  install_tool
  first=$(pid)
  sleep 70
  start_plant
  check 'the dashboard has a history' has_history
  touch wet
  check 'the webhook has the first alarm' grep -q 'leak is true' webhook
  must test "$(pid)" = "$first"
  ! grep -a secret- "/proc/$(pid)"/{cmdline,environ} || fail 'The process shows a secret.'
  ! runuser -u nobody -- grep -rs secret- "/etc/$unit" "/var/lib/$unit" | grep . || fail 'Others can read a secret.'
  flame-edge service status || fail 'service status has failed.'
  check 'alarms needs no options' shows 'leak is true' flame-edge alarms
  check 'learn needs no options' shows '1 gateway learns' flame-edge learn pump
  survives 'a kill' kill -KILL "$(pid)"
  survives 'a hang' kill -STOP "$(pid)"
  survives 'new settings' flame-edge service install --notify-repeat 1h
  survives 'an upgrade' dpkg -i amd64/*.deb
  install_agent
  touch rebooted
  systemctl reboot
}

controller_starts() {
  must systemctl restart flame-edge-controller
  check "the controller starts $1" shows online \
    mosquitto_sub -u plant -P secret-word -h 127.0.0.1 -C 1 -W 5 -t other/fleet/controller/alive
}

purge() {
  cp -r /usr/lib/flame-edge /usr/lib/flameedge-controller
  cp flame-edge-controller.service /lib/systemd/system/flame-edge-credentials@.* /etc/systemd/system
  printf '%s\n' "BROKER=$broker" FLAMEEDGE_PREFIX=other FLAMEEDGE_USER=plant \
    FLAMEEDGE_PASSWORD_FILE=/run/credentials/flame-edge-controller.service/credentials_password >/etc/flameedge/controller.env
  must dpkg -r flame-edge
  must test "$(pid)" = 0 -a -d "/var/lib/$unit/flame-edge/state"
  must dpkg -P flame-edge
  must test ! -e "/etc/$unit" -a ! -e "/var/lib/$unit"
  check 'the agent starts after the purge of the tool' systemctl restart flame-edge-agent
}

take_over() {
  must tar -xf amd64/*.tar.gz -C /usr/local
  hash -r
  refuses 'password' flame-edge service install --broker "$broker" --user plant --password-file reply
  must env -C released/data flame-edge service install "${login[@]}" --take-over
  tee log <said
  cp released/history history
  check 'the archive goes on with a released folder' has_same_history
}

# follow HEADING NUMBER: runs a block of docs/backup.md.
follow() {
  bash -ec "$(steps_of backup.md "$1" "$2" | sed 's/^sudo //')"
}

# The service's user gets another number, as it would on another machine.
replace_gateway() {
  dpkg -P flame-edge || return
  userdel "$unit"
  useradd --system --user-group other && dpkg -i amd64/*.deb && follow 'A new gateway' 1
}

# reboot_on DISK: the service's folder is a card of its own. It is full or read-only at the next boot, and no pump leaks.
reboot_on() {
  local home=/var/lib/$unit
  must systemctl stop "$unit"
  if [ "$1" = full ]; then
    must mount /dev/vdb /mnt
    must cp -aT "$home" /mnt
    must umount /mnt
    echo "/dev/vdb $home ext4 rw 0 0" >>/etc/fstab
    must mount "$home"
    cat /dev/zero >"$home/ballast" 2>/dev/null
    sync
    cat /dev/zero >>"$home/ballast" 2>/dev/null
  else
    must rm "$home/ballast"
    sed -i 's/ ext4 rw / ext4 ro /' /etc/fstab
  fi
  rm wet webhook
  echo "$1" >card-state
  systemctl reboot
}

good_card_boot() {
  install_tool
  start_plant
  check 'the dashboard has a history' has_history
  touch wet
  check 'both pumps leak' shows 'Alarms: 2' flame-edge service status
  reboot_on full
}

card_boot() {
  local fault
  fault="the disk is $(<card-state)"
  start_webhook
  start_plant
  check "the webhook learns that $fault" grep -q "nothing is stored, because $fault" webhook
  check 'the earlier leaks end' shows 'Alarms: none' flame-edge service status
  : >webhook
  touch wet
  check 'a new leak reaches the webhook' grep -q '"state":"began","text":"pump-.: leak is true' webhook
  check 'alarms lists the fault' shows "$fault" flame-edge alarms
  check 'service status names it' shows "$fault" flame-edge service status
  must test "$(systemctl show --value -p NRestarts "$unit")" = 0
  if [ "$(<card-state)" = full ]; then
    reboot_on read-only
  else
    echo 'All steps have passed.'
    systemctl poweroff
  fi
}

second_boot() {
  start_plant
  check 'the same address shows the same history after a reboot' has_same_history
  check 'the alarm is still on' shows 'Alarms: 2' flame-edge service status
  survives 'a backup' follow 'Back up' 2
  survives 'a restore' follow Restore 2
  survives 'a move to a new gateway' replace_gateway
  check 'the new gateway has the journal' shows 'leak is true' flame-edge alarms
  purge
  take_over
  must dpkg -P flame-edge-agent
  must test ! -e /etc/flameedge/agent.json -a ! -e /var/lib/flameedge
  controller_starts 'after both purges'
  survives 'the purge of the agent and a restart' systemctl restart "$unit"
  must flame-edge service remove
  ! flame-edge service status || fail 'The service still runs.'
  echo 'All steps have passed.'
  systemctl poweroff
}

if [ -e card-state ]; then
  card_boot
elif [ "$(<story)" = cards ]; then
  good_card_boot
elif [ -e rebooted ]; then
  second_boot
else
  first_boot
fi
