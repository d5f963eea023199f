#!/bin/bash
# A federated job learns a network, and a Canoe job continues from it: once with help, and once alone. Takes about a minute.
# shellcheck source=samples/start.sh
. "$(dirname "$0")/../start.sh"
. samples/canoe-cnn/data.sh
out=${OUT:-out/canoe-cnn}
rm -rf "$out"
write_data "$out"
flame-edge run "$out/federated.yaml" --out "$out/first-month" >"$out/first-month.log"
grep 'completed after' "$out/first-month.log"
flame-edge run "$out/canoe.yaml" --out "$out/helped" >"$out/helped.log"
flame-edge run "$out/canoe.yaml" --out "$out/alone" --set canoe.collaborates=false >"$out/alone.log"
flame-edge canoe story "$out/helped" "$out/alone" --plot "$out/accuracy.png"
