#!/usr/bin/env bash
# Installs the Debian packages that tests need and this machine lacks, or lists what it could not install:
#   tests/tools/install.sh PACKAGE=PROGRAM...
# PROGRAM is a command, or a file's full path, which may have wildcards.
set -u
missing=()
for need in "$@"; do
  program=${need#*=}
  if ! command -v "$program" >/dev/null && [ ! -x "/usr/sbin/$program" ] && [[ $program != /* || -z $(compgen -G "$program") ]]; then
    missing+=("${need%%=*}")
  fi
done
[ ${#missing[@]} -gt 0 ] || exit 0

as_root=()
[ "$(id -u)" = 0 ] || as_root=(sudo -n)
echo "missing: ${missing[*]}; trying apt-get"

# This file keeps packages from starting their services.
guard=/usr/sbin/policy-rc.d
if [ ! -e "$guard" ]; then
  printf '#!/bin/sh\nexit 101\n' | "${as_root[@]}" tee "$guard" >/dev/null && "${as_root[@]}" chmod +x "$guard"
  trap '"${as_root[@]}" rm -f "$guard"' EXIT
fi

log=$(mktemp)
if {
  "${as_root[@]}" apt-get update -qq &&
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
} >"$log" 2>&1; then
  rm -f "$log"
else
  echo "${missing[*]} could not be installed (see $log), so their tests are skipped. Install them with your package manager."
fi
