#!/usr/bin/env bash
# Installs ntfy from conda-forge into artifacts/ntfy, unless this machine has it. Debian 12 has no package.
set -u
folder=$(cd "$(dirname "$0")/../.." && pwd)/artifacts/ntfy
if command -v ntfy >/dev/null || [ -x "$folder/bin/ntfy" ]; then
  exit 0
fi

if ! command -v micromamba >/dev/null; then
  echo "ntfy and micromamba are missing, so the test at a real ntfy server is skipped. Install one of them."
elif ! timeout 300 micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge ntfy; then
  echo "micromamba could not install ntfy, so the test at a real ntfy server is skipped."
fi
