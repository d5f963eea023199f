#!/usr/bin/env bash
# Runs the slow commands of README, docs and samples as they stand there, and compares what they write with what the pages show. ./test all runs the fast ones.
#   tests/docs.sh
# Needs mosquitto and its clients (apt-get install -y mosquitto mosquitto-clients).
set -u
cd "$(dirname "$0")/.."
dotnet build FlameEdge.sln -c Release -v quiet --nologo || exit 1
exec dotnet tests/FlameEdge.Cli.Tests/bin/Release/net10.0/FlameEdge.Cli.Tests.dll -noColor -explicit only -trait docs=slow
