#!/usr/bin/env bash
# How well sites on live data learn when labels come late: writes docs/reports/live-learning.md.
#   tests/live-learning.sh [--data FILE]
# FILE has a row on each line, oldest first: numbers, and the class as the last column; no head; .gz or not. $FLAMEEDGE_DATA/data/insects unless told, else ../shared/data/insects.
# Needs two cores. Takes ten minutes with 24 000 rows of 33 features, and each of its two parts ends after an hour at the latest.
set -u
from=$PWD
cd "$(dirname "$0")/.."
file=
while [ $# -gt 0 ]; do
  case $1 in
    --data) file=${2:?name a file after --data}; shift 2 ;;
    *) sed -n 2,5p tests/live-learning.sh; exit 2 ;;
  esac
done
case $file in '' | /*) ;; *) file=$from/$file ;; esac
[ -n "$file" ] || file=$(ls "${FLAMEEDGE_DATA:-../shared}"/data/insects/*.csv* 2> /dev/null | head -1)
[ -f "$file" ] || { echo "no rows to play: name their file with --data"; exit 1; }
dotnet build tests/FlameEdge.Benchmarks -c Release -v quiet --nologo || exit 1
bench="timeout 3600 dotnet tests/FlameEdge.Benchmarks/bin/Release/net10.0/FlameEdge.Benchmarks.dll"
changes=$(git status --porcelain -uno -- src tests)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
$bench canoe-live "$file" > "$work/late.md" || exit 1
$bench canoe-machines > "$work/machines.md" || exit 1

{
  echo "# Learning from late labels in figures"
  echo
  echo "Written by \`tests/live-learning.sh\` on $(date -u +%F), commit $(git rev-parse --short HEAD)${changes:+ with uncommitted changes}, with \`$(basename "$(dirname "$file")")/$(basename "$file")\`."
  echo
  cat "$work/late.md"
  cat <<'END'

A figure is the share of rows that the site named rightly on arrival, before it knew their labels: mean of five seeds / worst seed. *Sent* counts requests and models of all sites.

## How it works

A live site keeps small copies of its network, each with the mean of its rows at the time. When its rows no longer look like those of any model it has borrowed, it asks a neighbour, without a label.
The neighbour lends the copy that it had when its own rows looked like this. Late labels decide how much the own network, the borrowed model and the site's own earlier copy count.

## How it is measured

- The site has every second row of the file, the neighbour the others. Unless a line says otherwise, the neighbour is 4000 rows of the file ahead and gets its labels equally late.
- All networks have one hidden layer of 32 units and begin alike. Rows are scaled by the first thousand of the file.
- *Alone* is a live site without neighbours. *Canoe on stored streams* sends specialists for single classes; its site repeats rows of all times, a live one those of late.
- Federated averaging replaces the networks of both sites by their mean.

## How far to trust it

- The settings were chosen on INSECTS, a file of insects seen by an optical sensor while the room gets warmer. The goals are for that file. Expect less on other data.
- On 18 000 days of weather (rain or none), which had little part in the choice, a neighbour raises the share from 0.721 to 0.758 with labels 2000 rows late.
- Most of the gain comes from a neighbour that has met the same conditions before. One that is not ahead adds next to nothing.
- The mix of classes changes with time in INSECTS, and the neighbour has learned that mix too. The line on *all classes equally often* shows what is left without it.
- Seeds change the order of repeated rows and the first network, not the file.

## Faults that are new to a machine

Two generated machines with vibration sensors: one has had all three faults, the other meets one of them for the first time halfway through 12 000 windows. Labels come 1000 windows late.
The first column is the share of the new fault's windows for which the borrowed model names that fault before its first label has come. The others show what an alarm would do that is raised when the borrowed model names an unknown class in so many of the last 50 windows: new faults found, and false alarms for each machine.

END
  cat "$work/machines.md"
  cat <<'END'

**A class of a lent model raises no alarm by itself.** Between sensors that differ as those of one type do, even the strictest limit is wrong nearly as often as it is right. The class only fills in the guess of a question, and the text of an alarm that the monitor raises for other reasons. [Relative specialists](canoe-machines.md) do raise one.
END

  # Its figures come from tests/live-year.sh.
  echo
  sed -n '/^## A simulated year/,$p' docs/reports/live-learning.md
} > "$work/report.md"
cp "$work/report.md" docs/reports/live-learning.md
cat docs/reports/live-learning.md
