name: Long checks

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: echo "checks=$(./test release --list | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  check:
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 105
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.list.outputs.checks) }}
    env:
      CHECK: ${{ matrix.check }}
    container:
      image: debian:12
      options: --init --privileged
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git libicu72 procps python3
      - uses: actions/checkout@v4
        with:
          # The checks build released commits.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: ./test setup release
      # The fuzzer starts from the inputs of its last run.
      - uses: actions/cache@v4
        if: matrix.check == 'fuzz'
        with:
          path: artifacts/fuzz
          key: fuzz-${{ github.run_id }}
          restore-keys: fuzz-
      - id: check
        run: ./test release "$CHECK"
      - if: ${{ !cancelled() && steps.check.outcome != 'skipped' }}
        run: grep -E "^\\|( check |---| .$CHECK. )" docs/reports/checks.md | awk '!seen[$0]++' >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ${{ matrix.check }}
          path: |
            artifacts/release
            artifacts/reports
            artifacts/tests/*-*-*
