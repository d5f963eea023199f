#!/bin/bash
# A camera's pictures teach a model through mosquitto, and the model sorts new parts. Afterwards nothing is running.
# shellcheck source=samples/start.sh
. "$(dirname "$0")/../start.sh"
sample=$PWD/samples/camera-line port=${PORT:-21885} out=${OUT:-out/camera-line}
broker=(--broker "mqtt://127.0.0.1:$port")
mkdir -p "$out"
cd "$(mktemp -d "$out/run.XXXXXX")"

publish() { mosquitto_pub -h 127.0.0.1 -p "$port" -q 1 "$@"; }

mosquitto -p "$port" >broker.log 2>&1 &
until_written running broker.log
mosquitto_sub -h 127.0.0.1 -p "$port" -v -t 'flameedge/live/#' >live.log &
flame-edge controller "${broker[@]}" >controller.log 2>&1 &
flame-edge-agent serve --config "$sample/agent.json" --state state "${broker[@]}" >agent.log 2>&1 &
until_written 'washers/model' live.log

echo "The camera sends 40 pictures with their labels."
for class in ok scratched; do
  publish -t cameras/belt/label -m "$class"
  for picture in "$sample/labelled/$class"/*.jpg; do
    publish -t cameras/belt/snapshot -f "$picture"
  done
done
publish -t cameras/belt/label -n

flame-edge learn washers --shared "${broker[@]}"
until_written 'washers/model .*"classes"' live.log

echo "New parts pass the camera."
for picture in "$sample"/new/*/*.jpg; do
  publish -t cameras/belt/snapshot -f "$picture"
done
until_written 'belt/alarm {' live.log
for _ in $(seq 100); do
  [ "$(grep -c 'belt/class.*"class"' live.log)" -lt 4 ] || break
  sleep 0.1
done
grep 'belt/class.*"class"\|belt/alarm {' live.log
