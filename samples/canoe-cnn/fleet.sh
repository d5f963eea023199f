#!/bin/bash
# The same two jobs on three agents, with a controller and mosquitto. Takes about a minute; afterwards nothing is running.
# shellcheck source=samples/start.sh
. "$(dirname "$0")/../start.sh"
. samples/canoe-cnn/data.sh
port=${PORT:-21885} out=${OUT:-out/canoe-cnn-fleet}
export FLAMEEDGE_BROKER=mqtt://127.0.0.1:$port
rm -rf "$out"
write_data "$out"
mosquitto -p "$port" >"$out/broker.log" 2>&1 &
until_written running "$out/broker.log"
flame-edge controller --state "$out/controller" >"$out/controller.log" 2>&1 &
for gateway in press lathe pump; do
  mkdir -p "$out/$gateway/data"
  mv "$out/$gateway"*.csv "$out/$gateway/data"
  cp "$out/test.csv" "$out/$gateway/data"
  flame-edge-agent serve --name "$gateway" --broker "$FLAMEEDGE_BROKER" --state "$out/$gateway" >"$out/$gateway.log" 2>&1 &
done

flame-edge job submit "$out/federated.yaml" --timeout 60 --watch --no-events | tail -1
flame-edge job show first-month --out "$out/first-month" >"$out/first-month.log"
flame-edge job submit "$out/canoe.yaml" --watch >"$out/later.log"
grep -E '"event":"(request|verdict)"|: completed' "$out/later.log"
