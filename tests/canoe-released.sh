#!/usr/bin/env bash
# A released agent and today's help each other in one live Canoe job. Then the released one is updated, and goes on.
#   tests/canoe-released.sh [BASE]
# BASE is a built checkout of 59fe7813. Without it, that commit is built in a temporary folder. Needs mosquitto. Takes three minutes.
set -eu
base=${1:+$(realpath "$1")}
cd "$(dirname "$0")/.."
if [ -z "$base" ]; then
  base=$(mktemp -d)
  trap 'rm -rf "$base"' EXIT
  git archive 59fe7813 | tar -x -C "$base"
  dotnet build "$base/src/FlameEdge.Agent" -c Release -v quiet --nologo -p:RunAnalyzers=false
fi

dotnet build tests/FlameEdge.Scenarios -c Release -v quiet --nologo
export FLAMEEDGE_RELEASED_AGENT=$base/src/FlameEdge.Agent/bin/Release/net10.0/flame-edge-agent.dll
dotnet tests/FlameEdge.Scenarios/bin/Release/net10.0/FlameEdge.Scenarios.dll -noColor -explicit only -trait long=canoe-released
