# shellcheck shell=bash
# Publishes and installs the agent for each class of device.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long publish-profiles [CLASS…]
# Publishes all classes that run an agent, or those named, and the sample of a user's own program. Writes artifacts/reports/profiles.md.
# Installs each class into an empty root twice, checks its service with systemd, makes its package and installs that with dpkg.
# Needs what docs/install.md names for publishing, dpkg-deb and systemd-analyze. dpkg runs in a copy of this machine, which needs root.
publish_profiles() {
  local classes=("$@") class props failed=0
  [ "${1:-}" != --help ] || usage
  require dpkg-deb systemd-analyze
  if [ $# = 0 ]; then
    for props in firmware-profiles/*/publish.props; do
      classes+=("$(basename "$(dirname "$props")")")
    done
  fi
  for class in "${classes[@]}"; do
    echo "== $class"
    check_class "$class" || failed=1
  done

  echo "== a program of a user's own"
  (build tests/FlameEdge.Agent.Tests && run_explicit Agent.Tests -class FlameEdge.Agent.Tests.PublishTests) || failed=1
  write_report profiles arguments="$*" systemd="$(systemd-analyze --version | head -1)" \
    controller="$(exposure src/FlameEdge.Cli/Package/flame-edge-controller.service)"
  show_report
  return "$failed"
}

# check_class CLASS: adds its row to $work/table.
check_class() {
  local class=$1 out=$work/$1 image=$work/$1.root package=$work/$1.deb project=src/FlameEdge.Agent began=$SECONDS
  local problems='' took level version place dpkg runtime
  [ "$class" != trainer-x64-torch ] || project=src/FlameEdge.Agent.Torch
  runtime=$(sed -n 's:.*<RuntimeIdentifier>\(.*\)<.*:\1:p' "firmware-profiles/$class/publish.props")
  if ! publish_native "$project" "$runtime" "$out" -p:FirmwareProfile="$class" >"$work/log" 2>&1; then
    tail -20 "$work/log"
    table_row "$class" 'publish failed' '' '' '' '' '' >>"$work/table"
    return 1
  fi
  took=$((SECONDS - began))

  check_installation
  check_service
  check_start
  check_package
  check_removal
  table_row "$class" "$(du -sm "$out" | cut -f1) MB" "$(du -sm "$package" | cut -f1) MB" "$level" "$version" "$dpkg" \
    "${problems:-sound}" >>"$work/table"
  echo "$(tail -1 "$work/table") ($took s)"
  rm -rf "$out" "$image" "$package"
  [ -z "$problems" ]
}

check_installation() {
  local configuration=$image/etc/flameedge/agent.json
  mkdir "$image"
  {
    "$out/install.sh" --root "$image" &&
      echo '{"name":"mine","broker":{"url":"mqtt://here"}}' >"$configuration" &&
      "$out/install.sh" --root "$image"
  } >"$work/log" || problems+='install; '
  grep -q '"mine"' "$configuration" || problems+='configuration overwritten; '
}

# systemd verifies the unit beside the units of this machine.
check_service() {
  local unit=flame-edge-agent.service units=$image/usr/lib/systemd/system found
  mkdir -p "$units" "$image/bin" "$image/usr/sbin"
  cp -rn /usr/lib/systemd/system/. "$units/"
  found=$(systemd-analyze verify --man=no --root="$image" "$unit" 2>&1 | grep -F "$unit" | grep -v 'Unit .* not found')
  [ -z "$found" ] || problems+="unit: $found; "
  level=$(exposure "$units/$unit")
  [ "$(verdict "${level:-10}" 3.0)" = met ] || problems+='exposure; '
}

# systemd's rating of a unit: 10 means no protection.
exposure() {
  systemd-analyze security --offline=true "$1" 2>/dev/null | sed -n 's/.*Overall exposure level for .*: \([0-9.]*\) .*/\1/p'
}

# Byte 18 of an ELF file is 3e for x64.
check_start() {
  local file
  file=$out/$(sed -n 's|^ExecStart=/usr/lib/flameedge/\([^ ]*\).*|\1|p' "$out/flame-edge-agent.service")
  version='arm64, not run here'
  place=elsewhere
  if [ "$(od -An -tx1 -j18 -N1 "$file" | tr -d ' ')" = 3e ]; then
    place=here
    version=$("$file" --version 2>&1) || problems+='does not start; '
  fi
}

check_package() {
  local made found
  if ! made=$("$out/make-deb.sh" "$package") || ! dpkg-deb --info "$made" >/dev/null; then
    problems+='package; '
  fi
  if [ "$(id -u)" != 0 ]; then
    dpkg='not tried: not root'
    return
  fi
  found=$(install_with_dpkg "$package" "$place")
  case $? in
    0) dpkg='installed, removed, purged' ;;
    3) dpkg="not tried: $found" ;;
    *)
      dpkg=$found
      problems+='dpkg; '
      ;;
  esac
}

check_removal() {
  if ! "$out/install.sh" --root "$image" --uninstall || [[ -e $image/usr/lib/flameedge || ! -e $image/etc/flameedge/agent.json ]]; then
    problems+='uninstall; '
  fi
  if ! "$out/install.sh" --root "$image" --purge || [ -e "$image/etc/flameedge" ]; then
    problems+='purge; '
  fi
}

# install_with_dpkg PACKAGE PLACE: installs, uses, installs again, removes and purges the package, and prints what went wrong.
# This happens in a copy of this machine, which lives in memory and ends with its namespace.
install_with_dpkg() {
  unshare --mount --propagation private bash -s -- "$1" "$2" 2>&1 <<'OUTSIDE'
    over=$(mktemp -d) && mount -t tmpfs none "$over" && mkdir "$over/upper" "$over/work" "$over/root" &&
      mount -t overlay overlay -o "lowerdir=/,upperdir=$over/upper,workdir=$over/work" "$over/root" ||
      { echo "no overlay can be mounted"; exit 3; }
    # A program under .NET reads its own memory map before anything else.
    mount --bind /proc "$over/root/proc" && mount --bind /dev "$over/root/dev" || { echo "no /proc can be mounted"; exit 3; }
    cp "$1" "$over/root/agent.deb"
    chroot "$over/root" /bin/sh -s -- "$2" <<'INSIDE'
      export DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin
      # What is built for another machine is unpacked and configured here, and not run.
      [ "$1" = here ] && force= || force=--force-architecture,depends
      check() { "$@" >/tmp/said 2>&1 || { echo "$*: $(tail -1 /tmp/said)"; exit 1; }; }
      check dpkg ${force:+$force} -i /agent.deb
      check getent passwd flameedge
      [ "$1" != here ] || check flame-edge-agent --version
      check test "$(stat -c %U:%G:%a /etc/flameedge/agent.json)" = root:flameedge:640
      check test "$(stat -c %U:%G:%a /var/lib/flameedge)" = flameedge:flameedge:700
      echo '{"name":"mine"}' > /etc/flameedge/agent.json
      check dpkg ${force:+$force} -i /agent.deb
      check grep -q mine /etc/flameedge/agent.json
      check dpkg -r flame-edge-agent
      check test ! -e /usr/lib/flameedge
      check grep -q mine /etc/flameedge/agent.json
      check dpkg -P flame-edge-agent
      check test ! -e /etc/flameedge -a ! -e /var/lib/flameedge
INSIDE
OUTSIDE
}
