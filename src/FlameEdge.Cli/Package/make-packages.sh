#!/usr/bin/env bash
# Builds the native tool, and writes its archive and its Debian package. `./pack FOLDER --device ARCHITECTURE` calls it.
# MAINTAINER='Name <address>' names who made the package.
set -euo pipefail
umask 022
here=$(cd "$(dirname "$0")" && pwd)
folder=$1
architecture=$2
cd "$here/../../.."
made=$(git log -1 --format=%ct 2>/dev/null || date +%s)
version=$(sed -n 's:.*<Version>\(.*\)</Version>.*:\1:p' Directory.Build.props)+$(date -u -d "@$made" +%Y%m%d.%H%M%S)
name=$folder/flame-edge_${version}_$architecture
maintainer=${MAINTAINER:-The FlameEdge developers <flameedge@flameedge.invalid>}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
lib=$root/usr/lib/flame-edge
doc=$root/usr/share/doc/flame-edge
unit=lib/systemd/system/flame-edge-watch.service

publish() {
  "$here/publish-native.sh" "$lib" "linux-${architecture/amd64/x64}"
  mkdir -p "$doc" "$root"/usr/{bin,lib/systemd/system,share/man/man1}
  mv "$lib"/{LICENSE,THIRD-PARTY-NOTICES.txt,flame-edge-controller.service} "$doc"
  mv "$lib/flame-edge-watch.service" "$work/unit"
  gzip -9n <"$here/flame-edge.1" >"$root/usr/share/man/man1/flame-edge.1.gz"
  find "$root" -type f -exec chmod 644 {} +
  chmod 755 "$lib/flame-edge"
  ln -s ../lib/flame-edge/flame-edge "$root/usr/bin/flame-edge"
}

# The archive names no folders, so that those of /usr/local keep their rights.
write_archive() {
  sed 's|=/usr/bin/|=/usr/local/bin/|' "$work/unit" >"$root/usr/$unit"
  find "$root/usr" ! -type d -printf '%P\n' | sort | tar -czf "$name.tar.gz" --owner=0 --group=0 -C "$root/usr" -T -
  rm -r "$root/usr/lib/systemd" "$doc/LICENSE"
  echo "$name.tar.gz"
}

write_package() {
  local glibc
  glibc=$(LC_ALL=C grep -raoh 'GLIBC_2\.[0-9][0-9]*' "$lib" | cut -d. -f2 | sort -n | tail -n 1)
  install -Dm 644 "$work/unit" "$root/$unit"
  install -Dm 755 -t "$root/DEBIAN" "$here"/debian/{postinst,prerm,postrm}
  install -Dm 644 "$here/debian/lintian-overrides" "$root/usr/share/lintian/overrides/flame-edge"
  install -m 644 "$here/debian/copyright" "$doc"
  printf 'flame-edge (%s) unstable; urgency=medium\n\n  * Built from the source of this date.\n\n -- %s  %s\n' \
    "$version" "$maintainer" "$(date -R -d "@$made")" | gzip -9n >"$doc/changelog.gz"
  cat >"$root/DEBIAN/control" <<CONTROL
Package: flame-edge
Version: $version
Architecture: $architecture
Maintainer: $maintainer
Installed-Size: $(du -sk "$root/usr" | cut -f1)
Depends: libc6 (>= 2.$glibc), libstdc++6, libgcc-s1, libssl3
Recommends: ca-certificates, tzdata
Section: net
Priority: optional
Description: alarms and learning for sensors that publish over MQTT
 FlameEdge finds the sensors at a broker, learns what is usual, raises alarms
 and serves a dashboard. "flame-edge service install" keeps it running.
CONTROL
  dpkg-deb --root-owner-group -Zxz -z2 --build "$root" "$name.deb" >/dev/null
  echo "$name.deb"
}

publish
write_archive
if command -v dpkg-deb >/dev/null; then
  write_package
else
  echo 'There is no Debian package, because dpkg-deb is not installed.' >&2
fi
