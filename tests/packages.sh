#!/usr/bin/env bash
# Tests the packages further than ./test all does: each one built into each of the SDK's templates, and projects that still have packages of 0.1.0.
#   tests/packages.sh
# Needs the whole history of the repository. Exit code 0 only where all is well.
set -eu
[ $# = 0 ] || { sed -n 2,4p "$0"; exit 2; }
cd "$(dirname "$0")/.."
dotnet build tests/FlameEdge.Packages.Tests -c Release -v quiet --nologo -p:RunAnalyzers=false
dotnet tests/FlameEdge.Packages.Tests/bin/Release/net10.0/FlameEdge.Packages.Tests.dll -noColor -explicit only
