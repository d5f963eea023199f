#!/bin/sh
# page-secrets.sh HOST: makes a password and a self-signed certificate in the folder page, unless they exist.
set -eu
umask 077
mkdir -p page
[ -s page/password ] || openssl rand -hex 12 >page/password
[ -s page/certificate.pem ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 \
  -subj "/CN=$1" -addext "subjectAltName=DNS:$1" -keyout page/key.pem -out page/certificate.pem
