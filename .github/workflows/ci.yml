name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # ./test setup installs Debian's brokers and browser. Tests mount a small disk to fill it.
    container:
      image: debian:12
      options: --init --privileged
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git libicu72 procps python3
      - uses: actions/checkout@v4
        with:
          # The checks compare with released commits.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: test-logs
          path: artifacts/tests/*-*-*

  first-commands:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: dotnet run --project src/FlameEdge.Cli -c Release -- run "samples/three-machines/press-*.csv" --label state
      - run: >-
          dotnet run --project src/FlameEdge.Cli -c Release --
          model predict out/learn-state/predictor.onnx samples/three-machines/today.csv
