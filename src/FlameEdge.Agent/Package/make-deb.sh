#!/bin/sh
# Makes a Debian package of a published folder: ./make-deb.sh [OUT.deb]. Needs dpkg-deb. MAINTAINER='Name <address>' names who made it.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
command -v dpkg-deb >/dev/null || { echo "dpkg-deb is not installed (apt-get install -y dpkg)" >&2; exit 1; }
. "$here/package.conf"
out=${1:-flame-edge-agent_${VERSION}_${ARCHITECTURE}.deb}
maintainer=${MAINTAINER:-The FlameEdge developers <flameedge@flameedge.invalid>}
[ -f "$here/THIRD-PARTY-NOTICES.txt" ] || { echo "$here has no THIRD-PARTY-NOTICES.txt: publish the agent again" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
"$here/install.sh" --root "$work" >/dev/null
# State and credentials belong to the machine, not to the package.
rm -rf "$work/var" "$work/etc/flameedge/credentials"
rmdir "$work/etc/flameedge/agent.d"
# Debian wants shared libraries without the right to execute.
find "$work/usr/lib/flameedge" -type f -name '*.so*' -exec chmod 644 {} +
rm "$work/usr/lib/flameedge/make-deb.sh"

doc=$work/usr/share/doc/flame-edge-agent
overrides=$work/usr/share/lintian/overrides
mkdir -p "$doc" "$overrides"
rm "$work/usr/lib/flameedge/LICENSE"
mv "$work/usr/lib/flameedge/THIRD-PARTY-NOTICES.txt" "$doc/"
cat > "$doc/copyright" <<COPYRIGHT
Copyright $(date -r "$here/package.conf" +%Y) The FlameEdge developers

FlameEdge is under the Apache License 2.0: /usr/share/common-licenses/Apache-2.0.

The program contains .NET, ONNX Runtime and other libraries. Their copyright
notices and licences are in /usr/share/doc/flame-edge-agent/THIRD-PARTY-NOTICES.txt.
COPYRIGHT
gzip -9n > "$doc/changelog.gz" <<CHANGELOG
flame-edge-agent ($VERSION) unstable; urgency=medium

  * Version $VERSION for gateways of the class $PROFILE.

 -- $maintainer  $(date -R -r "$here/package.conf")
CHANGELOG
cat > "$overrides/flame-edge-agent" <<'OVERRIDES'
# ONNX Runtime and .NET come as their makers built them, with these libraries linked in.
flame-edge-agent: embedded-library
OVERRIDES
chmod -R u=rwX,go=rX "$work/usr/share"

# The newest version of glibc that a program or a library asks for. It depends on the build computer.
glibc=$(grep -raoh 'GLIBC_2\.[0-9][0-9]*' "$work/usr/lib/flameedge" | cut -d. -f2 | sort -n | tail -n 1)
mkdir "$work/DEBIAN"
cat > "$work/DEBIAN/control" <<CONTROL
Package: flame-edge-agent
Version: $VERSION
Architecture: $ARCHITECTURE
Maintainer: $maintainer
Installed-Size: $(du -sk "$work/usr" | cut -f1)
Depends: libc6 (>= 2.$glibc), libstdc++6, libgcc-s1, libssl3, adduser
Recommends: ca-certificates
Section: net
Priority: optional
Description: FlameEdge agent for gateways of the class $PROFILE
 Learning on fleets of edge devices over MQTT, as a systemd service.
CONTROL
echo /etc/flameedge/agent.json > "$work/DEBIAN/conffiles"
cat > "$work/DEBIAN/postinst" <<'POSTINST'
#!/bin/sh
set -e
if ! getent passwd flameedge >/dev/null; then
  adduser --system --group --home /var/lib/flameedge --no-create-home --shell /usr/sbin/nologin flameedge
fi
mkdir -p /etc/flameedge/credentials /etc/flameedge/agent.d /var/lib/flameedge
chmod 750 /etc/flameedge /etc/flameedge/agent.d
chmod 700 /etc/flameedge/credentials /var/lib/flameedge
chmod 640 /etc/flameedge/agent.json
chown root:flameedge /etc/flameedge /etc/flameedge/agent.d /etc/flameedge/agent.json
chown flameedge:flameedge /var/lib/flameedge
/usr/lib/flameedge/install.sh --credentials
# A service that does not start is no reason to leave the package half installed.
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
  systemctl try-restart flame-edge-agent.service || true
fi
POSTINST
cat > "$work/DEBIAN/prerm" <<'PRERM'
#!/bin/sh
set -e
if [ "$1" = remove ] && [ -d /run/systemd/system ]; then
  systemctl disable --now flame-edge-agent.service || true
fi
PRERM
printf '#!/bin/sh\nset -e\n' > "$work/DEBIAN/postrm"
cat "$here/purge.sh" - >> "$work/DEBIAN/postrm" <<'POSTRM'
if [ "$1" = purge ]; then
  purge_agent ''
fi
rm -f /etc/systemd/system/flame-edge-agent.service.d/credentials.conf
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
fi
POSTRM
chmod 755 "$work/DEBIAN/postinst" "$work/DEBIAN/prerm" "$work/DEBIAN/postrm"
# The middle way of xz: a tenth larger, and a gigabyte of libtorch is packed in minutes instead of an hour on a small machine.
dpkg-deb --root-owner-group -Zxz -z2 --build "$work" "$out" >/dev/null
echo "$out"
