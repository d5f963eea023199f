#!/usr/bin/env bash
# Writes the certificates with which the nodes of a NATS cluster recognise each other. Needs openssl.
#   certificates.sh FOLDER HOST...
# FOLDER must be new. Each HOST is the name or address of a node, as 'routes' has it. The certificates last ten years.
set -euo pipefail

if [ $# -lt 2 ]; then
  sed -n '2,4s/^# //p' "$0" >&2
  exit 2
fi

for host in "${@:2}"; do
  if [[ ! $host =~ ^[A-Za-z0-9._-]+$ && ! $host =~ ^[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*$ ]]; then
    echo "'$host' is not a host name or address. Write it without nats:// and without a port." >&2
    exit 2
  fi
done

umask 077
mkdir -- "$1"
cd -- "$1"
new_key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)

# The nodes have an authority of their own, so that a gateway's certificate cannot join the cluster.
openssl req -x509 "${new_key[@]}" -days 3650 -subj '/CN=NATS nodes' -keyout nodes-ca.key -out nodes-ca.pem

number=0
for host in "${@:2}"; do
  number=$((number + 1))
  kind=DNS
  [[ ! $host =~ ^[0-9.]+$|: ]] || kind=IP
  # A node accepts connections and also opens them.
  openssl req -new "${new_key[@]}" -subj "/CN=node-$number" -keyout "node-$number.key" |
    openssl x509 -req -CA nodes-ca.pem -CAkey nodes-ca.key -set_serial "$number" -days 3650 -out "node-$number.pem" \
      -extfile <(printf 'extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=%s:%s\n' "$kind" "$host")
  echo "Copy node-$number.pem, node-$number.key and nodes-ca.pem to $host."
done
