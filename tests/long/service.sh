# shellcheck shell=bash
# The native tool as a package, a service and an image.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh
# shellcheck source=tests/long/service-checks.sh
. tests/long/service-checks.sh

# ./test long service-guest
# Checks the package with lintian, and runs service-guest.sh in an emulated Debian 12 without .NET and without a network.
# Needs root, and takes about 35 minutes after its builds.
service_guest() {
  local guest=$work/guest
  [ $# = 0 ] || usage
  require mmdebstrap qemu-system-x86_64 lintian mkfs.ext4 mosquitto mosquitto_pub curl
  use_tool amd64
  keep released 7779a861 make_released
  keep_for_product agent make_agent
  use_debian guest amd64 --variant=apt \
    --include=systemd-sysv,udev,linux-image-cloud-amd64,initramfs-tools,mosquitto,mosquitto-clients,curl,socat
  cp -a "$builds/guest" "$guest"
  mkdir "$guest/test"
  echo '127.0.0.1 localhost gw' >"$guest/etc/hosts"
  cp -r "$builds"/{amd64,released,agent} tests/long/service-{guest,checks}.sh src/FlameEdge.Cli/Package/*controller.service "$guest/test"
  cp docs/backup.md "$guest/test"
  rm "$guest/etc/systemd/system/multi-user.target.wants/mosquitto.service"
  printf '%s\n' '[Unit]' 'Wants=multi-user.target' 'After=multi-user.target' 'FailureAction=poweroff' \
    '[Service]' 'ExecStart=/bin/bash /test/service-guest.sh' 'StandardOutput=tty' 'TTYPath=/dev/ttyS1' \
    >"$guest/etc/systemd/system/trial.service"
  lintian --allow-root --fail-on error,warning "$builds"/amd64/*.deb || exit 1
  run_guest "$guest" cards
  decompress_packages "$guest"/test/*/*.deb
  run_guest "$guest" upkeep
}

# The story 'upkeep' installs five packages, and the emulator needs minutes for the xz of each.
decompress_packages() {
  local package
  for package; do
    rm -rf "$work/package"
    dpkg-deb --raw-extract "$package" "$work/package" && dpkg-deb -Znone --build "$work/package" "$package" >/dev/null || exit 1
  done
}

# run_guest FOLDER STORY: boots a fresh disk made from the folder, and plays one story of service-guest.sh.
run_guest() {
  local guest=$1
  echo "$2" >"$guest/test/story"
  rm -f "$work"/{disk,card}
  mkfs.ext4 -q -d "$guest" "$work/disk" 3G && mkfs.ext4 -q -m 0 "$work/card" 32M || exit 1
  timeout 1h qemu-system-x86_64 -cpu Nehalem -m 2G -nic none -display none -serial "file:$builds/console.log" -serial stdio \
    -drive "file=$work/disk,format=raw,if=virtio" -drive "file=$work/card,format=raw,if=virtio" \
    -kernel "$guest/vmlinuz" -initrd "$guest/initrd.img" \
    -append 'root=/dev/vda rw quiet console=ttyS0 systemd.unit=trial.service systemd.hostname=gw' </dev/null | tee "$work/log"
  grep -q '^All steps have passed' "$work/log" || fail "The guest's console is in $builds/console.log."
}

# ./test long service-image
# The base is a Debian 12 from mmdebstrap. The last container has the password and the certificate of the compose file. Needs root.
service_image() {
  local buildah=(buildah --root "$work/store" --runroot "$work/run" --storage-driver vfs) image first
  [ $# = 0 ] || usage
  require mmdebstrap buildah bwrap jq mosquitto mosquitto_pub curl
  use_tool amd64
  use_debian base amd64 --variant=apt --include=passwd
  "${buildah[@]}" add -q "$("${buildah[@]}" from --name base scratch)" "$builds/base" / && "${buildah[@]}" commit -q base base &&
    "${buildah[@]}" build -q --format docker --isolation chroot --pull=false --build-arg BASE=localhost/base \
      -t tool -f samples/container/Containerfile "$builds/amd64" || exit 1
  "${buildah[@]}" inspect --type image tool | jq .Docker.config >"$work/config"
  mv "$("${buildah[@]}" mount "$("${buildah[@]}" from --pull=false tool)")" "$work/image"
  image=$work/image
  cp samples/container/page-secrets.sh "$image"
  cp -a "$image/data" "$work/data"
  chmod 755 "$work"
  start_sensor
  start_container one
  check 'the first container has a history' has_history
  first="$(page) $(jq -r .name "$work/data/flame-edge/agent.json")"
  stop_container
  start_container two
  check 'the second has its name and key' grep -q "^${first#* } goes on" "$work/log"
  [[ $first = "$(page) flame-edge-"???? ]] || fail "$first is not $(page)"
  check 'and its history' has_same_history
  stop_container
  (in_container three sh /page-secrets.sh localhost) || exit 1
  start_container three --page-password-file=page/password --page-cert-file=page/certificate.pem --page-key-file=page/key.pem
  check 'TLS and password work' curl -sf --cacert "$work/data/page/certificate.pem" -u "any:$(<"$work/data/page/password")" "$(page)"
  stop_container
}

# ./test long service-arm64
# Needs qemu-user, and the cross compiler of docs/install.md.
service_arm64() {
  [ $# = 0 ] || usage
  require mmdebstrap qemu-aarch64 mosquitto mosquitto_pub curl
  use_tool arm64
  use_debian libraries arm64 --variant=extract --include=libc6,libstdc++6,libssl3
  start_sensor
  start_watch qemu-aarch64 -L "$builds/libraries" "$work/lib/flame-edge/flame-edge"
  check 'the dashboard shows the history of the sensor' has_history
  touch "$work/wet"
  check 'a leak is an alarm' grep -q 'ALARM.*leak' "$work/log"
}

# ./test long service-figures
# 100 devices send a message a second for 13 minutes, and a client follows the page. The state is on the disk of the checkout.
# The service starts with a full history: nine days of these devices on a test clock, which are played again when the core changes.
# Fails above 120 MB of memory, or above 500 MB of writes on any day.
service_figures() {
  local memory daily
  [ $# = 0 ] || usage
  require mosquitto mosquitto_pub curl
  keep week "$(hash_paths "${simulation_paths[@]}")" make_week
  # The build comes before the copy, because Linux may drop the copy from its cache, and read it again in large blocks.
  use_tool amd64
  use_disk service-data
  mkdir -p "$work/data/flame-edge/state"
  cp -r "$builds/week" "$work/data/flame-edge/state/agent"
  # Linux counts a whole block of its cache for each write, and cp can leave large blocks. The agent writes pages of 8 KiB.
  dd if="$builds/week/state.db" of="$work/data/flame-edge/state/agent/state.db" bs=8K status=none
  sync
  measure_service
  [ "$(verdict "$memory" 120) $(verdict "$daily" 500)" = 'met met' ]
}

make_week() {
  build tests/FlameEdge.Live.Tests
  run_explicit Live.Tests -trait live=hourly-writes -showLiveOutput || return
  FLAMEEDGE_WEEK_FOLDER=$1 run_explicit Live.Tests -trait live=writes -showLiveOutput
}

# use_disk NAME: watch gets an empty folder on the disk of the checkout.
use_disk() {
  rm -rf "${builds:?}/$1"
  mkdir -p "$builds/$1" && ln -s "$builds/$1" "$work/data"
}

# Sets $memory and $daily, in MB.
measure_service() {
  local tool before
  start_sensor 100
  start_watch "$work/bin/flame-edge"
  tool=$!
  check 'the dashboard shows a history' has_history
  curl -s -b "$work/cookies" -m 720 "$(page | cut -d'?' -f1)api/devices" >"$work/stream" &
  sleep 90
  before=$(awk '/^write_bytes/ { print $2 }' "/proc/$tool/io")
  sleep 600
  daily=$(megabytes "$(awk -v before="$before" '/^write_bytes/ { print ($2 - before) * 144 }' "/proc/$tool/io")")
  memory=$(megabytes "$(awk '/^VmHWM/ { print $2 * 1024 }' "/proc/$tool/status")")
  echo "$(grep -o 'pump-[0-9]*' "$work/stream" | sort -u | wc -l) devices: at most $memory MB resident, $daily MB written a day"
}

use_tool() {
  keep_for_product "$1" make_tool "$1"
  tar -xf "$builds/$1"/*.tar.gz -C "$work"
}

make_tool() {
  ./pack "$2" --device "$1"
}

# use_debian NAME ARCHITECTURE OPTION…
use_debian() {
  keep "$1" "${*:2}" mmdebstrap --quiet --architectures="$2" "${@:3}" bookworm
}

# make_agent FOLDER: the guest's processor has no AVX2.
make_agent() {
  publish_native src/FlameEdge.Agent linux-x64 "$work/agent" -p:FirmwareProfile=industrial-x64 -p:VectorBuild=false &&
    "$work/agent/make-deb.sh" "$1/agent.deb"
}

# The agent's package of a release, and a folder in which its watch has run.
make_released() {
  local tool base=$builds/7779a861
  use_release 7779a861
  start_sensor
  start_watch dotnet "$base/$tool_dll"
  tool=$!
  dotnet publish "$base/src/FlameEdge.Agent" -c Release -o "$work/old" -v quiet --nologo --artifacts-path "$work/old-build" \
    -p:FirmwareProfile=industrial-x64 -p:VectorBuild=false "${release_options[@]}" && "$work/old/make-deb.sh" "$1/agent.deb" || exit 1
  check 'the released watch has a history' has_history
  stop TERM "$tool"
  cp -r "$work/data" "$work/history" "$1"
}

# start_sensor [COUNT]
start_sensor() {
  start_broker "$(random_port)"
  send_pumps "${1:-1}" -p "$port"
}

start_watch() {
  mkdir -p "$work/data"
  (cd "$work/data" && exec "$@" watch --broker "$url" --name old --port 0 >"$work/log" 2>&1) &
}

# in_container HOST COMMAND…: has the user, the variables and the folder that the image names.
in_container() {
  local variables user
  mapfile -t variables < <(jq -r '.Env[]' "$work/config")
  user=$(jq -r .User "$work/config")
  exec bwrap --ro-bind "$image" / --bind "$work/data" /data --dev /dev --proc /proc --perms 1777 --tmpfs /tmp --die-with-parent \
    --unshare-uts --hostname "$1" --chdir "$(jq -r .WorkingDir "$work/config")" \
    setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups --pdeathsig TERM env -i "${variables[@]}" "${@:2}"
}

is_healthy() {
  local command
  mapfile -t command < <(jq -r '.Healthcheck.Test[1:][]' "$work/config")
  (in_container check "${command[@]}")
}

start_container() {
  local entry
  mapfile -t entry < <(jq -r '.Entrypoint[]' "$work/config")
  in_container "$1" "${entry[@]}" --broker "$url" --port $((port + 1)) "${@:2}" >"$work/log" 2>&1 &
  container=$!
  check "the container '$1' is healthy" is_healthy
}

stop_container() {
  kill "$(tr -d ' ' <"/proc/$container/task/$container/children")"
  wait "$container" || fail "SIGTERM has not ended the container well: $(cat "$work/log")"
  ! is_healthy >/dev/null || fail 'A stopped container is healthy.'
}
