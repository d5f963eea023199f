#!/bin/bash
# The same as a fleet, on one machine: a broker, a controller, three agents that each collect from their own sensor, and a job. Afterwards nothing is running.
# Needs mosquitto (apt-get install -y mosquitto).
. "$(dirname "$0")/../start.sh"
port=${PORT:-21884} out=${OUT:-out/telemetry-fleet}
export FLAMEEDGE_BROKER=mqtt://127.0.0.1:$port
rm -rf "$out" && mkdir -p "$out"
mosquitto -p "$port" > "$out/broker.log" 2>&1 &
until_written running "$out/broker.log"
flame-edge controller --state "$out/controller" > "$out/controller.log" 2>&1 &
until_written "state in" "$out/controller.log"
flame-edge sensor simulate firmware-profiles/esp32 --device press-1 --device press-2 --device press-3 --seed 1 --speed 20 --dwell 2 --for 300 --broker "$FLAMEEDGE_BROKER" > "$out/sensors.log" 2>&1 &

# One agent beside each press. Its configuration lists what it collects. The third press's rows are the test set.
for press in 1 2 3; do
  name=press-$press
  [ "$press" -lt 3 ] || name=test
  cat > "$out/agent-$press.json" <<JSON
{ "name": "gateway-$press", "broker": { "url": "$FLAMEEDGE_BROKER" }, "state": "$out/gateway-$press", "labels": { "press": "$press" },
  "telemetry": [ { "name": "$name", "filter": "plant/press-$press/vibration", "fields": [ "vibration.x", "vibration.y", "vibration.z" ],
    "timeField": "t", "rateHz": 512, "deviceLevel": 1, "window": { "samples": 256 },
    "features": [ "std", "peakToPeak", "kurtosis" ], "bands": [ 4, 18, 32, 48, 80, 128, 256 ],
    "classes": [ "healthy", "imbalance", "bearing", "looseness" ], "label": { "topic": "plant/+/label" },
    "reservoir": { "capacity": 400, "balanced": true, "least": 200, "seed": $press } } ] }
JSON
  flame-edge-agent serve --config "$out/agent-$press.json" > "$out/agent-$press.log" 2>&1 &
done
for press in 1 2 3; do
  until_written "has joined" "$out/agent-$press.log"
done

flame-edge job submit samples/telemetry-to-model/job.yaml --watch
flame-edge job show telemetry-to-model --out "$out/results"
