#!/usr/bin/env bash
# Runs the long checks, and enters each result in docs/reports/checks.md:
#   ./test release          all checks that have not yet passed on this code, so it goes on after an interruption
#   ./test release NAME…    these checks, also if they have passed
#   ./test release --list   the names of all checks
# The logs are in artifacts/release.
set -u
cd "$(dirname "$0")/../.." || exit 1

table=docs/reports/checks.md
logs=artifacts/release
budget_minutes=45
mapfile -t checks < <(tests/long/table.sh | awk '$2 == "check" { print $1 }')
declare -A counts=([passed]=0 [failed]=0 [skipped]=0)

# The last commit, and a hash of what is not committed. The table itself does not count.
describe_code() {
  local others=(-- . ":!$table") commit changes
  commit=$(git log -1 --format=%h --abbrev=8 "${others[@]}") || return
  changes=$(git diff HEAD "${others[@]}" && git ls-files --others --exclude-standard "${others[@]}" | git hash-object --stdin-paths)
  echo "$commit${changes:+ with changes $(git hash-object --stdin <<<"$changes" | cut -c1-6)}"
}

row_of() {
  grep -sF "| \`$1\` |" "$table" || echo "| \`$1\` | | not run | |"
}

# enter NAME RESULT MINUTES: replaces the file in one step, so that an interruption loses no result.
enter() {
  local name
  {
    printf '%s\n' '# Long checks' '' "\`./test release\` writes this table. \`./test long\` describes each check." '' \
      '| check | commit | result | minutes |' '|---|---|---|---:|'
    for name in "${checks[@]}"; do
      if [ "$name" = "$1" ]; then
        echo "| \`$name\` | $code | $2 | $3 |"
      else
        row_of "$name"
      fi
    done
  } >"$logs/table" && mv "$logs/table" "$table"
}

# Sets $result. The limit only ends a check that hangs; timeout then ends all its processes.
run_check() {
  local began=$SECONDS minutes
  echo "$1: runs, and writes $logs/$1.log"
  timeout --kill-after=60 $((2 * budget_minutes))m tests/long/table.sh "$1" </dev/null >"$logs/$1.log" 2>&1 &
  wait $!
  case $? in
    0) result=passed ;;
    77) result=skipped ;;
    *) result=failed ;;
  esac
  minutes=$(((SECONDS - began + 59) / 60))
  enter "$1" "$result" "$minutes" || exit 1
  [ "$result" = passed ] || tail -20 "$logs/$1.log"
  echo "$1: $result after $minutes min"
  [ "$minutes" -le "$budget_minutes" ] || echo "$1 is over its budget of $budget_minutes minutes."
}

interrupt() {
  jobs -p | xargs -r kill
  wait
  echo "Interrupted. ./test release goes on with the checks that have not passed." >&2
  exit 130
}

if [ "$*" = --list ]; then
  printf '%s\n' "${checks[@]}"
  exit
fi

for name; do
  if ! printf '%s\n' "${checks[@]}" | grep -qxF -- "$name"; then
    echo "No check is called '$name'." >&2
    sed -n '2,6s/^# //p' tests/long/release.sh >&2
    exit 2
  fi
done

code=$(describe_code) || exit 1
mkdir -p "$logs"
trap interrupt INT TERM HUP
for name in "${@:-${checks[@]}}"; do
  if [[ $# = 0 && $(row_of "$name") = *"| $code | passed |"* ]]; then
    result=passed
    echo "$name: has passed on this code"
  else
    run_check "$name"
  fi
  counts[$result]=$((counts[$result] + 1))
done
echo "${counts[passed]} passed, ${counts[failed]} failed, ${counts[skipped]} skipped"
[ "${counts[failed]}" = 0 ]
