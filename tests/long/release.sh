#!/usr/bin/env bash
# Runs the long checks, and enters each result in docs/reports/checks.md:
#   ./test release            the checks for each release that have not passed on this code, so it goes on after an interruption
#   ./test release --weekly   the same for both lists
#   ./test release NAME…      these checks, also if they have passed
#   ./test release --status   marks the results whose code has changed, and prints the table
#   ./test release --list     the names of the checks of both lists
# The logs are in artifacts/release.
set -u
cd "$(dirname "$0")/../.." || exit 1
# shellcheck source=tests/long/paths.sh
. tests/long/paths.sh

table=docs/reports/checks.md
logs=artifacts/release
budget_minutes=45
rows=$(tests/long/table.sh --rows)
declare -A counts=([passed]=0 [failed]=0 [skipped]=0)

# checks_of PATTERN: the checks of these lists.
checks_of() {
  awk -v lists="^($1)\$" '$3 ~ lists { print $1 }' <<<"$rows"
}

code_of() {
  hash_check "$1" "$(awk -v name="$1" '$1 == name { print $2 }' <<<"$rows")"
}

# The table itself is no change.
describe_commit() {
  local changes
  changes=$(git status --porcelain -- . ":!$table")
  echo "$(git rev-parse --short=8 HEAD)${changes:+ with changes}"
}

# row_of NAME: the last row that was entered, marked if its code has changed since.
row_of() {
  grep -sF "| \`$1\` |" "$table" | awk -F ' *[|] *' -v name="$1" -v now="$(code_of "$1")" '
    { commit = $3; code = $4; result = $5; minutes = $6 }
    END {
      sub(/, outdated$/, "", result)
      result = commit == "" ? "not run" : (code "") == (now "") ? result : result ", outdated"
      printf "| `%s` | %s | %s | %s | %s |\n", name, commit, code, result, minutes
    }'
}

# print_list LIST HEADING
print_list() {
  local name
  printf '%s\n' '' "## $2" '' '| check | commit | code | result | minutes |' '|---|---|---|---|---:|'
  for name in $(checks_of "$1"); do
    row_of "$name"
  done | awk -F '|' '{ print; sum += $6 } END { print "| all | | | | " sum + 0 " |" }'
}

# Replaces the file in one step, so that an interruption loses no result.
write_table() {
  {
    printf '%s\n' '# Long checks' '' "\`./test release\` writes this page. \`./test long\` describes each check." '' \
      '*Code* is a hash of the files that a check depends on. A result is outdated when one of them changes.' \
      'The minutes of a row with a hash leave out the builds that the checks share.'
    print_list release 'For each release'
    print_list weekly 'Weekly, beside those above'
  } >"$logs/table-$$" && mv "$logs/table-$$" "$table"
}

# Sets $result. The limit only ends a check that hangs; timeout then ends all its processes.
run_check() {
  local began=$SECONDS minutes building origin
  local -x FLAMEEDGE_BUILD_SECONDS=$PWD/$logs/$1.builds
  origin="$(describe_commit) | $(code_of "$1")"
  : >"$FLAMEEDGE_BUILD_SECONDS"
  echo "$1: runs, and writes $logs/$1.log"
  timeout --kill-after=60 $((2 * budget_minutes))m tests/long/table.sh "$1" </dev/null >"$logs/$1.log" 2>&1 &
  wait $!
  case $? in
    0) result=passed ;;
    77) result=skipped ;;
    *) result=failed ;;
  esac
  building=$(awk '{ sum += $1 } END { print sum + 0 }' "$FLAMEEDGE_BUILD_SECONDS")
  minutes=$(((SECONDS - began - building + 59) / 60))
  { flock --wait 600 9 && echo "| \`$1\` | $origin | $result | $minutes |" >>"$table" && write_table; } 9>"$logs/lock" || exit 1
  [ "$result" = passed ] || tail -20 "$logs/$1.log"
  echo "$1: $result after $minutes min, and $building s of shared builds"
  [ "$minutes" -le "$budget_minutes" ] || echo "$1 is over its budget of $budget_minutes minutes."
}

interrupt() {
  jobs -p | xargs -r kill
  wait
  echo "Interrupted. ./test release goes on with the checks that have not passed." >&2
  exit 130
}

git rev-parse HEAD >/dev/null && mkdir -p "$logs" || exit 1
lists=release
case $* in
  --list)
    checks_of 'release|weekly'
    exit
    ;;
  --status)
    write_table && cat "$table"
    exit
    ;;
  --weekly)
    lists='release|weekly'
    shift
    ;;
esac

for name; do
  if ! checks_of 'release|weekly' | grep -qxF -- "$name"; then
    echo "No check is called '$name'." >&2
    sed -n '2,8s/^# //p' tests/long/release.sh >&2
    exit 2
  fi
done

mapfile -t checks < <(checks_of "$lists")
trap interrupt INT TERM HUP
for name in "${@:-${checks[@]}}"; do
  if [[ $# = 0 && $(row_of "$name") = *'| passed |'* ]]; then
    result=passed
    echo "$name: has passed on this code"
  else
    run_check "$name"
  fi
  counts[$result]=$((counts[$result] + 1))
done
echo "${counts[passed]} passed, ${counts[failed]} failed, ${counts[skipped]} skipped"
[ "${counts[failed]}" = 0 ]
