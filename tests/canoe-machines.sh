#!/usr/bin/env bash
# How well a live site names a fault that only a neighbour knows, on recordings of real machines: prints a table.
#   tests/canoe-machines.sh CASES.json
# CASES.json is a list of { "set": NAME, "target": MACHINE, "helpers": [MACHINE, ...] }. The first helper is used.
# A MACHINE has five lists of rows: usual, healthy, labelled, fault and other. A row is a list of numbers; NaN is a missing value.
# docs/reports/canoe-machines.md explains them. 73 cases take half a minute on two cores.
set -eu
if [ $# != 1 ]; then
  sed -n '2,6s/^# //p' "$0" >&2
  exit 2
fi

cases=$(realpath "$1")
cd "$(dirname "$0")/.."
dotnet build tests/FlameEdge.Benchmarks -c Release -v quiet --nologo >&2
exec dotnet tests/FlameEdge.Benchmarks/bin/Release/net10.0/FlameEdge.Benchmarks.dll canoe-real "$cases"
