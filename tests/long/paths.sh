# shellcheck shell=bash
# What a check or a shared build depends on, as Git's pathspecs: whole projects, and all of src in doubt.

product_paths=(src firmware-profiles 'Directory.*' global.json pack ':!*.md')

# A simulation has no broker, no engine and no program. Its test project borrows files from those of the core.
simulation_paths=("${product_paths[@]}" ':!src/FlameEdge/' ':!src/FlameEdge.'{Mqtt,Onnx,Torch,Agent,Agent.Torch,Cli,View,Tool,Templates}
  tests/FlameEdge.{Testing,{Data,Telemetry,Federated,Collaborative,Live,Control}.Tests} ':(glob)tests/*.*')

# hash_paths PATHSPEC…: the same files give the same hash, whether or not they are committed.
# A copy of Git's index spares reading the unchanged ones.
hash_paths() {
  local copy
  copy=$(mktemp) && cp -p "$(git rev-parse --git-path index)" "$copy" || return
  local -x GIT_INDEX_FILE=$copy
  git ls-files -z --modified --others --exclude-standard -- "$@" | git update-index -z --add --remove --info-only --stdin
  git ls-files --stage -- "$@" | short_hash
  rm "$copy"
}

short_hash() {
  sha256sum | cut -c1-8
}

# hash_check NAME FILE: FILE is the script of its row, without folder and extension.
hash_check() {
  local scripts
  mapfile -t scripts < <(sed -n 's/^\. //p' "tests/long/$2.sh")
  {
    hash_paths "tests/long/$2*.sh" tests/long/builds.sh "${scripts[@]}"
    hash_code_of "$1"
    case $1 in
      docs) hash_paths docs '*.md' ':!docs/reports/checks.md' ;;
      operator-steps | service-guest) hash_paths docs/backup.md ;;
    esac
  } | short_hash
}

hash_code_of() {
  local programs=("${product_paths[@]}" brokers samples flame-edge tests/{FlameEdge.Testing,python,same-bits,tools} ':(glob)tests/*.*')
  case $1 in
    fleet-faults* | fleet-month | fleet-upkeep | live-pumps | live-weeks | live-year | many-runs | retained-faults)
      hash_paths "${simulation_paths[@]}" tests/FlameEdge.Core.Tests samples
      ;;
    *-kills* | kill-* | cluster-* | takeovers)
      hash_paths "${programs[@]}" tests/FlameEdge.{Scenarios,WatchedAgent}
      ;;
    docs | microcontroller) hash_paths "${programs[@]}" tests/FlameEdge.Cli.Tests ;;
    service-figures) hash_paths "${programs[@]}" tests/FlameEdge.{Data,Telemetry,Live}.Tests ;;
    cameras | certificates | dashboard | fleet-storm | halls | live-restarts | live-vibration | \
      native-tool | operator-steps | own-loops | same-bits | service-* | sites-released | stock-networks | upgrade* | windows | workbook-memory)
      hash_paths "${programs[@]}"
      ;;
    *) hash_paths "${programs[@]}" test 'tests/FlameEdge.*' ;;
  esac
}
