# shellcheck shell=bash
# How well and how fast jobs learn. Most rows need the reference data: FLAMEEDGE_DATA, else ../shared.
# shellcheck source=tests/long/common.sh
. tests/long/common.sh

# measure MODE [ARGUMENT…]: builds the benchmarks and runs one. Its output is shown and kept in $work/table. Sets $code.
measure() {
  build tests/FlameEdge.Benchmarks
  load_before=$(load_average)
  run_benchmark "$@" | tee "$work/table"
  code=${PIPESTATUS[0]}
}

# ./test long algorithm-figures [optimizers|modes|robust|selectors|samplers|privacy|mnist|wisdm-har …]
# Runs jobs over the broker, and writes artifacts/reports/algorithms.md and its pictures. Takes half an hour on two cores.
# With names of families and datasets, it prints only their tables.
algorithm_figures() {
  mkdir -p artifacts/reports
  measure algorithms "$shared/data" artifacts/reports "$@"
  if [ $# = 0 ] && [ "$code" = 0 ]; then
    write_report algorithms
  fi
  return "$code"
}

# ./test long attack-figures
# Runs jobs over the broker, and writes artifacts/reports/attacks.md.
attack_figures() {
  build tests/FlameEdge.Scenarios
  FLAMEEDGE_ATTACK_REPORT=$work/table run_explicit Scenarios -trait figures=attacks || exit 1
  [ -s "$work/table" ] || fail "There is no reference data: set FLAMEEDGE_DATA."
  write_report attacks
}

# ./test long codec-curves
# Learns MNIST and air quality, and writes artifacts/reports/codecs.md and its pictures.
codec_curves() {
  mkdir -p artifacts/reports
  measure codecs "$shared/data" artifacts/reports
  write_report codecs
  return "$code"
}

# ./test long engine-figures [REPEATS] [SECONDS OF PROCESSOR TIME PER RUN] [STEPS OF THE GROWTH RUN]
# Each engine has one thread, and their processes take turns. Writes artifacts/reports/engines.md.
engine_figures() {
  measure engines "$@"
  write_report engines arguments="$*"
  return "$code"
}

# ./test long kernel-figures [TURNS]
# Measures STREAM's triad in the same run, and writes artifacts/reports/kernels.md.
kernel_figures() {
  local turns=${1:-25}
  measure kernels "$turns"
  write_report kernels turns="$turns" load="$load_before"
  return "$code"
}

# ./test long number-figures
# Compares with models of all data, of single stations, and simple answers. Writes artifacts/reports/numbers.md. Takes ten minutes.
number_figures() {
  local data
  data=$(realpath "$shared") || exit 1
  measure numbers "$data/data/beijing-air"
  write_report numbers
  return "$code"
}

# ./test long tree-figures
# The long form of PlantTests. Writes artifacts/reports/trees.md. Takes five minutes.
tree_figures() {
  build tests/FlameEdge.Scenarios
  load_before=$(load_average)
  run_explicit Scenarios -showLiveOutput -class FlameEdge.Scenarios.Plants.PlantTests | tee "$work/log"
  code=${PIPESTATUS[0]}
  grep -o '| .*|$' "$work/log" >"$work/table" || fail "The tests printed no results."
  [ "$code" != 0 ] || write_report trees load="$load_before"
  return "$code"
}

# ./test long default-figures [SET…]
# Prints the table of docs/reports/defaults.md in half an hour. A SET is a folder of the reference data, such as plants/ai4i.
# Needs a python3 with lightgbm, pandas and scikit-learn. PYTHON names another one. artifacts/builds keeps the figures of each build.
default_figures() {
  require_data
  require "${PYTHON:-python3}"
  build src/FlameEdge.Cli
  use_release b2d5782f
  "${PYTHON:-python3}" tests/tools/default_figures.py "$shared/data" "$builds/default-figures" \
    "$root/${tool_dll%.dll}" "$builds/b2d5782f/${tool_dll%.dll}" "$@"
}

# ./test long floor-figures [SET…]
# Prints the second table of docs/reports/defaults.md. It needs the same python3 as default-figures.
floor_figures() {
  require_data
  require "${PYTHON:-python3}"
  require mosquitto
  build src/FlameEdge.Cli
  build src/FlameEdge.Agent
  "${PYTHON:-python3}" tests/tools/floor_figures.py "$shared/data" "$root/${tool_dll%.dll}" "$root/${agent_dll%.dll}" "$(random_port)" "$@"
}

# ./test long runtime-curves
# The long form of RuntimeTests. Writes artifacts/reports/runtimes.md.
runtime_curves() {
  build FlameEdge.sln
  FLAMEEDGE_LONG=1 run_tests Scenarios -explicit on -showLiveOutput -class FlameEdge.Scenarios.Learning.RuntimeTests | tee "$work/log"
  code=${PIPESTATUS[0]}
  grep -E "largest difference|^ *(\[.*\] )?(onnx|torch): |0\.[0-9]{4} 0\.|Total:" "$work/log" |
    sed -E 's/^ *//; s/FlameEdge.Scenarios.Learning.RuntimeTests.//; s/ *\[OUTPUT\]/:/' >"$work/table"
  [ -s "$work/table" ] || fail "The tests printed no results."
  write_report runtimes
  return "$code"
}

# ./test long uneven-figures [REPEATS]
# Writes artifacts/reports/uneven.md. Takes ten minutes.
uneven_figures() {
  local repeats=${1:-3}
  measure uneven "$shared/data" "$repeats"
  [ "$code" = 0 ] || return "$code"
  write_report uneven repeats="$repeats"
}

# ./test long frozen-figures
# Prints the processor times of docs/reports/models.md. Needs a python3 with torch, torchvision and onnx. PYTHON names another one.
frozen_figures() {
  require "${PYTHON:-python3}"
  build src/FlameEdge.Cli
  use_release 3bb77835
  "${PYTHON:-python3}" tests/tools/frozen_network.py "$work" "$root/${tool_dll%.dll}" "$builds/3bb77835/${tool_dll%.dll}"
}

# ./test long picture-figures [FOLDER [COUNT]]
# Learns and predicts COUNT pictures, 200 by default, and ten times as many. Prints the table of docs/reports/models.md in five minutes.
# FOLDER has a subfolder for each class; the default is a site of the reference data.
# Fails if a picture takes more than 1.3 times a bare session and its decoding, a site sends more than 2 MB, or the memory doubles.
picture_figures() {
  [[ $# -le 2 && "${2:-200}" =~ ^[1-9][0-9]*$ ]] || usage
  if [ $# = 0 ]; then
    require_data
    tar -xzf "$shared/data/senses/waste.tar.gz" -C "$work"
  fi
  build src/FlameEdge.Cli
  measure pictures "$root/${tool_dll%/*}/resnet18-3.onnx" "${1:-$work/waste/site-1}" "${2:-200}"
  return "$code"
}

# ./test long canoe-bands [DATASET…]
# Runs every stored stream of golden/canoe with every method, and writes artifacts/reports/canoe-bands.md.
# All datasets take half an hour on two free cores, most of it for MNIST.
canoe_bands() {
  measure canoe "$shared/golden/canoe" "$shared/data" "$@"
  write_report canoe-bands arguments="$*"
  return "$code"
}

# ./test long canoe-mixed [DATASET]
# Runs W1 of a stored dataset, digits by default, and writes artifacts/reports/canoe-mixed.md.
canoe_mixed() {
  local dataset=${1:-digits}
  measure canoe-mixed "$shared/golden/canoe" "$shared/data" "$dataset"
  write_report canoe-mixed arguments="$*" dataset="$dataset"
  return "$code"
}

# ./test long canoe-paper [MODEL…]
# Plays W1 with the seeds 100 to 109, and the hard cases with 200 to 209. Takes about an hour on two cores.
# Writes artifacts/reports/canoe-paper.md. A MODEL is a name in tests/FlameEdge.Benchmarks/Canoe/Paper/PaperModel.cs.
# Needs mosquitto, 4 GB of memory, 3 GB in the temporary folder, and a python3 with torch, onnx and keras. PYTHON names another one.
canoe_paper() {
  local table
  require mosquitto "${PYTHON:-python3}"
  build tests/FlameEdge.Benchmarks
  "${PYTHON:-python3}" tests/tools/canoe_streams.py "$shared/data" "$work/streams" {100..109} 2000 2001 || exit 1
  "${PYTHON:-python3}" -B tests/tools/canoe_stretches.py "$shared/data" "$work/streams" {200..209} 2000 2001 || exit 1
  run_benchmark canoe-paper "$work/streams" 100 10 "$@" | tee "$work/rows"
  [ "${PIPESTATUS[0]}" = 0 ] || exit 1
  if [ $# = 0 ]; then
    build src/FlameEdge.Cli
    "${PYTHON:-python3}" tests/tools/canoe_jobs.py "$tool_dll" "$work/streams" {200..209} >>"$work/rows" || exit 1
  fi
  for table in gains hard jobs controls bytes rarest; do
    sed -n "s/^$table //p" "$work/rows" >"$work/$table"
  done
  write_report canoe-paper arguments="$*"
}

# ./test long canoe-labels [WAY…]
# Runs jobs on ten pairs of real sites, and prints the first tables of docs/reports/canoe.md. TOOL names another built flame-edge.
# A WAY is discriminants, alone, canoe, swapped or federated. The first four are the default, and take three processor minutes.
# To choose a rule or a constant, set PAIRS=development: the pairs of the report must stay unseen.
canoe_labels() {
  build tests/FlameEdge.Benchmarks >&2
  build src/FlameEdge.Cli >&2
  run_benchmark canoe-labels "${TOOL:-$root/${tool_dll%.dll}}" "$shared/data" "${PAIRS:-report}" "$@"
}

# ./test long canoe-regression [DATASET]
# Runs W1 of beijing-air-bands by default, with PM2.5 itself in place of its bands. Writes artifacts/reports/canoe-regression.md.
canoe_regression() {
  local dataset=${1:-beijing-air-bands}
  measure canoe-regression "$shared/golden/canoe" "$shared/data" "$dataset"
  write_report canoe-regression arguments="$*" dataset="$dataset"
  return "$code"
}

# ./test long canoe-machines CASES.json
# CASES.json is a list of { "set": NAME, "target": MACHINE, "helpers": [MACHINE, ...] }. The first helper is used.
# A MACHINE has five lists of rows: usual, healthy, labelled, fault and other. A row is a list of numbers; NaN is a missing value.
# Prints a table, which docs/reports/canoe-machines.md explains. 73 cases take a few minutes on two cores.
canoe_machines() {
  local cases
  [ $# = 1 ] || usage
  cases=$(realpath "$1") || exit 1
  build tests/FlameEdge.Benchmarks >&2
  run_benchmark canoe-real "$cases"
}

# ./test long canoe-figures [--more] [DATASET…]
# Runs every workload with every method on ten fresh streams, and writes artifacts/reports/canoe.md with its parts and pictures.
# --more runs forty streams (of mnist thirty) with Canoe alone, also with helpers of another architecture. These get their own parts.
# SEEDS=N sets the number of streams. NO_BUILD=1 skips the build, and TOOL names another flame-edge.dll.
# MNIST takes a quarter of an hour on a free core, and all others together the same. --more takes three times as long.
canoe_figures() {
  set -e
  local dataset suffix=''
  [ -n "${NO_BUILD:-}" ] || build src/FlameEdge.Cli
  if [ "${1:-}" = --more ]; then
    suffix=-more
    shift
  fi
  [ $# -gt 0 ] || set -- digits sensors beijing-air-bands wisdm-har beijing-air mnist
  for dataset in "$@"; do
    write_canoe_part "$dataset" "$suffix"
  done
  collect_canoe_parts
  write_report canoe
}

# write_canoe_part DATASET SUFFIX
write_canoe_part() {
  local dataset=$1 suffix=$2 out=$work/bench seeds=10 broker_seeds=0 methods=() kept_pictures=none
  # Digits also run over a broker, with a process for each site.
  [ "$dataset$suffix" != digits ] || broker_seeds=2
  if [ -n "$suffix" ]; then
    seeds=40
    [ "$dataset" != mnist ] || seeds=30
    methods=(--methods canoe canoe_other_architecture)
  fi
  mkdir -p "$out" artifacts/reports/canoe
  nice -n 10 dotnet "${TOOL:-$tool_dll}" canoe bench all --data "$shared/data" --dataset "$dataset" --seeds "${SEEDS:-$seeds}" \
    "${methods[@]}" --broker-seeds "$broker_seeds" --out "$out"

  # Only the pictures that show most are kept. The tables have the rest.
  if [ -z "$suffix" ]; then
    kept_pictures='-W1-\|-W2-accuracy'
    cp "$out/canoe/$dataset"-W1-*.png "$out/canoe/$dataset-W2-accuracy.png" artifacts/reports/canoe/
  fi
  {
    printf '# Canoe bench: %s\n\nWritten by %s.\n\n' "$dataset" "$(report_origin "${suffix:+--more }$dataset")"
    sed -e 1,2d -e "/^!\[/{/$kept_pictures/!d;s/(canoe\//(/}" "$out/canoe.md"
  } >"artifacts/reports/canoe/$dataset$suffix.md"
  rm -rf "$out"
}

# Collects the claims of all parts and the links to them.
collect_canoe_parts() {
  local dataset suffix part written
  touch "$work/claims" "$work/claims-more" "$work/links"
  for dataset in digits sensors mnist wisdm-har beijing-air-bands beijing-air; do
    for suffix in '' -more; do
      part=artifacts/reports/canoe/$dataset$suffix.md
      [ -f "$part" ] || continue
      awk -v start="| $dataset " '/^## / { inside = /^## Against/ } inside && index($0, start) == 1' "$part" >>"$work/claims$suffix"
      written=$(sed -n 's/^Written by .* on \(.*\)\.$/\1/p' "$part")
      echo "- [$dataset${suffix:+, more seeds}](canoe/$dataset$suffix.md): $written" >>"$work/links"
    done
  done
}

# ./test long live-learning [--data FILE]
# FILE has a row on each line, oldest first: numbers, and the class as the last column. It has no header and may be a .gz file.
# The default is the file in data/insects of the reference data. Writes artifacts/reports/live-learning.md.
# Needs two cores. Takes ten minutes with 24 000 rows of 33 features. Each of its two parts ends after an hour at the latest.
live_learning() {
  local data='' defaults=("$shared"/data/insects/*.csv*)
  read_options --data '' "$@"
  data=${data:-${defaults[0]}}
  [ -f "$data" ] || fail "There are no rows to play: name their file with --data."
  data=$(realpath -s "$data")
  build tests/FlameEdge.Benchmarks
  timeout 3600 dotnet "$benchmarks_dll" canoe-live "$data" >"$work/late" || exit 1
  timeout 3600 dotnet "$benchmarks_dll" canoe-machines >"$work/machines" || exit 1
  # The figures of this section come from live-year.
  sed -n '/^## A simulated year/,$p' docs/reports/live-learning.md >"$work/year"
  write_report live-learning data="$(basename "$(dirname "$data")")/$(basename "$data")"
  show_report
}

# ./test long workbook-memory [--program FILE]
# Runs watch --file and run --label on 500 000 rows, as CSV and as .xlsx. FILE is a built flame-edge. Takes about two minutes.
# Fails if the workbook needs more than twice the memory, or gives another result. Needs GNU time, jq and python3-xlsxwriter.
workbook_memory() {
  local program='' verb format seconds words
  local -A peak
  read_options --program '' "$@"
  require /usr/bin/time jq /usr/bin/python3
  [ -n "$program" ] || build src/FlameEdge.Cli
  /usr/bin/python3 tests/tools/write-pump.py "$work" 500000 || exit 1
  table_row command file 'peak memory, MB' 'CPU seconds'
  for verb in watch run; do
    words=(watch --file)
    [ "$verb" = watch ] || words=(run --set model.trees=5)
    for format in csv xlsx; do
      /usr/bin/time -o "$work/time" -f '%M %U' "${program:-${tool_dll%.dll}}" "${words[@]}" "$work/pump.$format" --label state \
        --out "$work/$verb-$format" >"$work/log" 2>&1 || fail "$(tail "$work/log")"
      read -r "peak[$format]" seconds <"$work/time"
      table_row "$verb" "$format" "$(megabytes $((${peak[$format]} * 1024)))" "$seconds"
    done
    [ "${peak[xlsx]}" -le $((2 * peak[csv])) ] || fail "The workbook needs more than twice the memory."
  done
  cmp "$work"/watch-{csv,xlsx}/alarms.csv || fail "The alarms differ."
  [ "$(jq .model "$work/run-csv/result.json")" = "$(jq .model "$work/run-xlsx/result.json")" ] || fail "The models differ."
}

# ./test long cameras [--program AGENT] [--parts 'learn speed flood damaged network canoe']
# Uses the native agent AGENT, or publishes one. Needs mosquitto, the reference data, and the Pillow of ./test setup release.
# Fails unless the model from topics is within 0.03 of that from folders, and a frame takes at most twice the time of Pillow.
# In a flood of frames a leak must raise its alarm within 2 s. The agent must stay within 256 MiB, also with damaged messages.
# So must an agent that has two versions of a job on the pretrained network open in a trial.
cameras() {
  local program='' parts='' python=$root/artifacts/pytorch/bin/python
  read_options '--program --parts' '' "$@"
  require mosquitto "$python"
  require_data
  build src/FlameEdge.Cli
  use_agent
  # shellcheck disable=SC2086 # Each part is an argument.
  "$python" -B tests/python/cameras.py "$root/${tool_dll%.dll}" "$program" "$work" "$shared" $parts
}

# ./test long own-loops [--program AGENT] [--parts 'plain libraries monitor fleet large predictor']
# Uses the native agent AGENT, or publishes one. Needs mosquitto, and the PyTorch that ./test setup release installs.
# Fails unless each library gives the weights of plain FedAvg, and a job on a secured fleet survives kills and leaves no process.
# With one site, a script must learn what its plain loop learns. The manual's commands must bring the sample's export to a monitor.
# A model of 100 MB may take three times a plain pipe to the script and back. The script's agent may grow by five times the model.
# The controller may need 400 MB for that model, and 500 MB to build a predictor of 40 MB.
own_loops() {
  local program='' parts='' python=$root/artifacts/pytorch/bin/python
  read_options '--program --parts' '' "$@"
  require mosquitto "$python"
  build src/FlameEdge.Cli
  use_agent
  # shellcheck disable=SC2086 # Each part is an argument.
  "$python" tests/python/own_loops.py "$root/${tool_dll%.dll}" "$program" "$work" $parts
}

# ./test long stock-networks [--parts 'swin_t resnet18']
# Needs the PyTorch that ./test setup release installs.
# Fails unless each network learns, gives the same bits twice, and its exported model gives the logits of PyTorch's eval().
stock_networks() {
  local parts='' python=$root/artifacts/pytorch/bin/python
  read_options '--parts' '' "$@"
  require "$python"
  build src/FlameEdge.Cli
  # shellcheck disable=SC2086 # Each part is an argument.
  "$python" tests/python/stock_networks.py "$root/${tool_dll%.dll}" "$work" $parts
}
