# shellcheck shell=bash
# Compares the results of two versions bit by bit. The jobs are in tests/same-bits.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# ./test long same-bits [BASE [NAME]]
# Runs each job with both builds, and compares the score and the model of each round and every file of parameters.
# Then it kills the other version in the middle of the job and resumes with this one. The end must be that of the undisturbed run.
# BASE is a built checkout of the other version. Without it, the newest release is built.
# NAME chooses the jobs whose name contains it. Jobs that depend on time or on secret noise are not here.
# Two run at a time, for a few minutes. Fails if a job differs without giving a reason in tests/same-bits/jobs.
same_bits() {
  local old new=$root/$tool_dll total wrong
  [ $# -le 2 ] || usage
  [ $# != 0 ] || use_release "${released_commits[-1]}"
  old=$(realpath "${1:-$builds/${released_commits[-1]}}")/$tool_dll
  [ -f "$old" ] || fail "$old is missing. Run there: dotnet build src/FlameEdge.Cli -c Release"
  build src/FlameEdge.Cli

  cd "$work" || exit 1
  write_data
  touch verdicts
  compare_jobs "${2:-}"
  total=$(wc -l <verdicts)
  wrong=$(grep -c '^WRONG' verdicts)
  echo "$((total - wrong)) of $total jobs are as they must be"
  [ "$total" -gt 0 ] && [ "$wrong" = 0 ]
}

write_data() {
  local machine seed=11
  for machine in lathe mill press saw test; do
    seed=$((seed + 100))
    csv_rows "$seed" 48 temperature,vibration,current,state >"$machine.csv"
    csv_rows "$seed" 48 entry,ts,temperature,vibration,current,state >"$machine-times.csv"
  done
  csv_rows 7 160 temperature,vibration,current,class >numbers.csv
  csv_rows 8 240 site,hour,temperature,vibration,current,wind,level >levels.csv
  printf %b "$(idx_images 120)" >images.idx
  printf %b "$(idx_labels 120)" >labels.idx
}

# csv_rows SEED COUNT COLUMNS: the numbers come from our own generator (Lehmer), so that every awk writes the same.
csv_rows() {
  awk -v state="$1" -v count="$2" -v columns="$3" '
    function next_number() {
      state = (state * 16807) % 2147483647
      return state / 2147483647
    }
    BEGIN {
      split("bearing healthy loose", names, " ")
      split("N NE E SE S SW W NW", winds, " ")
      width = split(columns, order, ",")
      print columns
      for (row = 0; row < count; row++) {
        class = int(3 * next_number())
        cell["temperature"] = sprintf("%.3f", class + next_number())
        cell["vibration"] = sprintf("%.3f", 3 * (class == 1) + 2 * next_number())
        cell["current"] = (next_number() < 0.03 && columns ~ /wind/) ? "" : sprintf("%.3f", (class == 2) + next_number())
        cell["state"] = names[class + 1]
        cell["class"] = class
        cell["level"] = sprintf("%.2f", 10 * class + 9 * next_number())
        cell["wind"] = winds[1 + int(8 * next_number())]
        cell["hour"] = row % 24
        cell["site"] = 1 + row % 4
        cell["ts"] = 1760000000 + 60 * row
        cell["entry"] = row + 1
        for (at = 1; at <= width; at++) printf "%s%s", cell[order[at]], at < width ? "," : "\n"
      }
    }'
}

# idx_images COUNT: images of 6 by 6 points, bright in the third that the class names. The bytes are escapes for printf.
idx_images() {
  awk -v count="$1" 'BEGIN {
    state = 5
    printf "\\x00\\x00\\x08\\x03\\x00\\x00\\x00\\x%02x\\x00\\x00\\x00\\x06\\x00\\x00\\x00\\x06", count
    for (image = 0; image < count; image++) for (point = 0; point < 36; point++) {
      state = (state * 16807) % 2147483647
      printf "\\x%02x", state % 100 + 150 * (int(point / 12) == image % 3)
    } }'
}

idx_labels() {
  awk -v count="$1" 'BEGIN {
    printf "\\x00\\x00\\x08\\x01\\x00\\x00\\x00\\x%02x", count
    for (image = 0; image < count; image++) printf "\\x%02x", image % 3 }'
}

# compare_jobs PART_OF_NAME
compare_jobs() {
  local cells at cell settings reason
  while IFS='|' read -r -a cells; do
    for at in "${!cells[@]}"; do
      read -r "cells[$at]" <<<"${cells[$at]}"
    done
    [[ ${cells[0]:-#} != '#'* && ${cells[0]} = *"$1"* ]] || continue
    settings=()
    reason=''
    for cell in "${cells[@]:3}"; do
      case $cell in
        'differs: '*) reason=${cell#differs: } ;;
        *) settings+=(--set "$cell") ;;
      esac
    done
    while [ "$(jobs -rp | wc -l)" -ge 2 ]; do
      wait -n
    done
    compare_job "${cells[@]:0:3}" "$reason" | tee -a verdicts &
  done <"$root/tests/same-bits/jobs"
  wait
}

# compare_job NAME GRAPH DATA REASON: prints one line, which starts with same, differs (for a reason) or WRONG.
compare_job() {
  local name=$1 job=$work/${1//[^a-z0-9]/-} reason=$4 kind outcome=same
  for kind in old new cut; do
    printf '%s\n' 'job: same bits' 'seed: 3' 'model: { kind: softmax }' 'training: { epochs: 2, batchSize: 8 }' 'rounds: { count: 6 }' |
      cat - "$root/tests/same-bits/graph/$2.yaml" "$root/tests/same-bits/data/$3.yaml" >"$job-$kind.yaml"
  done

  run_to_end "$old" "$job-old"
  if ! grep -q '"model"' "$job-old.bits"; then
    echo "WRONG  $name: the old build has no result: $(tail -n 1 "$job-old.log")"
    return
  fi

  run_to_end "$new" "$job-new"
  if ! cmp -s "$job-old.bits" "$job-new.bits"; then
    outcome=differs
    if [ -z "$reason" ]; then
      echo "WRONG  $name: $(first_difference "$job-old" "$job-new")"
      return
    fi
  fi

  kill_in_third_round "$old" "$job-cut"
  if [ -n "$(find "$job-cut" -name result.json)" ]; then
    echo "WRONG  $name: it was over before it could be killed"
    return
  fi

  run_to_end "$new" "$job-cut" --resume
  if cmp -s "$job-old.bits" "$job-cut.bits"; then
    echo "$outcome   $name${reason:+ ($reason)}"
  else
    echo "WRONG  $name, killed and resumed: $(first_difference "$job-old" "$job-cut")"
  fi
}

# run_to_end TOOL OUT [OPTION…]: writes OUT.log and OUT.bits.
run_to_end() {
  dotnet "$1" run "$2.yaml" --out "$2" "${settings[@]}" "${@:3}" >"$2.log" 2>&1
  (cd "$2" 2>/dev/null && list_bits) >"$2.bits"
}

# kill_in_third_round TOOL OUT
kill_in_third_round() {
  local pid line
  mkfifo "$2.pipe"
  dotnet "$1" run "$2.yaml" --out "$2" "${settings[@]}" >"$2.pipe" 2>&1 &
  pid=$!
  while read -r -t 60 line; do
    [[ $line != *"round 3/"* ]] || break
  done <"$2.pipe"
  stop KILL "$pid" 2>/dev/null
}

# The outcome, the score and the models of each round, and every file of parameters in the current folder.
list_bits() {
  local file
  find . -name result.json -o -name '*.parameters' | grep -v '/state/' | sort -r | while read -r file; do
    if [[ $file = *.json ]]; then
      echo "$file"
      grep -E '^(  "state"|      "(round|outcome|accuracy|loss|base|model)"):' "$file"
    else
      sha256sum "$file"
    fi
  done
}

# first_difference EXPECTED FOUND: the first line that differs, or the end of the log if the run left no result.
first_difference() {
  if [ -s "$2.bits" ]; then
    diff "$1.bits" "$2.bits" | grep -m 1 '^[<>]'
  else
    tail -n 1 "$2.log"
  fi
}
