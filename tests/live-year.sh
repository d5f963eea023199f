#!/usr/bin/env bash
# A year of live Canoe sites on a clock that does not wait: they restart, come and go, sensors are replaced, people answer late. ./test has five sites and 60 days.
#   tests/live-year.sh [SITES]
# Thirty sites by default. With ten, each of the five seeds takes about ten minutes on a busy core; more sites take longer.
# Prints what a site needs in each month, and how much better it is than without neighbours. Exit code 1 where a month needs 5 % more than the first, or where a site is worse than alone by more than 0.01.
set -eu
cd "$(dirname "$0")/.."
dotnet build tests/FlameEdge.Tests -c Release -v quiet --nologo
export LIVE_YEAR_SITES="${1:-30}"
exec dotnet tests/FlameEdge.Tests/bin/Release/net10.0/FlameEdge.Tests.dll -noColor -explicit only -trait long=live-year -showLiveOutput
