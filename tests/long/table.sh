#!/usr/bin/env bash
# The long tests: `./test long NAME [ARGUMENT…]` starts one, and `./test long` lists them.
# A row has a name, a file of this folder, a kind, and a description. That file has a function of the same name, with _ for -.
# The comment above the function is its help. Rows that only start a test program have their function below the table.
# A check passes or fails, and takes at most 45 minutes without arguments. Its kind is its list: release or weekly.
# paths.sh names the files that it depends on.
# A measurement gives figures, and most need a quiet machine. A tool makes files for the repository.
set -u
cd "$(dirname "$0")/../.." || exit 1

rows='
cameras             learning   release      Pictures and clips at mosquitto: learning, time for a frame, a flood, damaged messages
canoe-kills         kills      release      Kills the sites, the directory and the broker of a Canoe job
cluster-once        kills      release      cluster-faults with one fault of each kind at each node
dashboard           live       release      Tries every query of samples/monitoring with Prometheus
docs                table      release      Runs the slow commands of the README, the docs and the samples
fleet-upkeep        table      release      300 simulated fleets with new gateways, disks and backups list their true problems and versions
fleet-faults-300    table      release      fleet-faults with 300 fleets
fleet-kills         kills      release      Kills the agents, the controller and the broker of a fleet
halls               fleet      release      Twelve real agents in three halls: each aggregator runs in its hall
kill-cases          kills      release      Kills with workers that stay away, and with a damaged disk
leak-kills          kills      release      1,000 leaks in 200 cuts and kills: none is lost or counted twice
live-pumps          table      release      200 seeds and timings: a fault that is labelled at one new pump raises its alarm at the other
live-vibration      live       release      Raw vibration of a real gearbox with no setting: a second machine warns of a broken tooth
live-weeks          table      release      False alarms in five simulated weeks of fifty monitored machines
microcontroller     table      release      Flash, stack and instructions of C headers on an emulated Cortex-M4F, with real data
mode-kills-quick    kills      release      mode-kills at the labelled points only
own-loops           learning   release      Scripts with PyTorch, Keras and scikit-learn; kills on a secured fleet; a model of 100 MB
same-bits           same-bits  release      Checks that jobs give the same bits as with another version, also after a kill
service-figures     service    release      Memory and writes of the native watch with its page, 100 devices and a week of history
service-image       service    release      Builds the image, and runs two containers on one volume
sites-released      released   release      Stored Canoe sites of each release go on, and one borrows from the other
storage-figures     fleet      release      How often a small update waits for the disk
upgrade             upgrade    release      A fleet of the last release is upgraded during a job and an alarm, in two orders, and secured with a bridge
workbook-memory     learning   release      Memory and time for 500 000 rows as .xlsx and as CSV
certificates        fleet      weekly       A secured fleet whose certificates last two minutes runs for twenty
cluster-faults      kills      weekly       Kills and silences each node of a NATS and a RabbitMQ cluster under a job, a monitor and Canoe
drawn-lines         table      weekly       200 jobs with drawn size, codec, graph, rate and loss complete in twice the time of their lines
fleet-faults        table      weekly       1,000 simulated fleets with drawn faults lose no round, row, version or specialist
fleet-month         table      weekly       A simulated month of ten devices that are away, replaced, renamed and retired
fleet-storm         kills      weekly       Half an hour of broker restarts, dropped lines and kills
fuzz                transport  weekly       Gives every parser inputs that AFL++ makes, guided by the branches that they take
kill-cycles         kills      weekly       Kills trainers, aggregators and the broker, and compares the bits of each round
live-restarts       live       weekly       Ten restarts of a gateway during a borrowed fault on the first day of its machine
live-year           table      weekly       A simulated year of live Canoe sites
many-runs           table      weekly       The state after 1,000 runs of a repeating job is no larger than after 100
mode-kills          kills      weekly       Kills workers in every topology and algorithm
native-tool         commands   weekly       ./pack --native, dotnet tool install, and the first commands with that tool
operator-steps      released   weekly       Upgrade, going back, backup and a new gateway, with the commands of the manual
packages            table      weekly       Builds each package into each template of the SDK, and updates projects of 0.1.0
publish-profiles    profiles   weekly       Publishes, installs and removes every firmware profile
retained-faults     table      weekly       200 simulated fleets lose and restore retained messages, and all views agree again
service-arm64       service    weekly       The arm64 tool watches a sensor and serves its page under qemu
service-guest       service    weekly       The packages under systemd in a guest: install, kill, upgrade, reboots on bad disks, purge
steady-pauses       steady     weekly       The tests with sockets and processes, with random pauses of up to 3 s and beside busy loops
stock-networks      learning   weekly       Ten networks of torchvision and torch.nn learn, repeat their bits, and predict as in PyTorch
takeovers           kills      weekly       Kills the active controller and the aggregator, and lets a standby take over
upgrade-rights      upgrade    weekly       A fleet of 0.5.0 is upgraded in the same way, and its rights and bridge change
windows             windows    weekly       The packed tool and the agent for Windows under Wine: names, open files, own loops, the demo
agent-figures       fleet      measurement  Size, start time and memory of the native agent
algorithm-figures   learning   measurement  Accuracy by round of every optimizer, mode, robust rule, selector, sampler and kind of privacy
attack-figures      learning   measurement  Hostile trainers against every robust rule
canoe-bands         learning   measurement  Canoe on the stored streams, compared with the bands of the reference
canoe-figures       learning   measurement  Canoe and other methods on fresh streams of each dataset
canoe-labels        learning   measurement  The model that a site leaves with 0, 1, 5 and many labels of a fault, beside its rivals
canoe-machines      learning   measurement  How well a live site names a fault that only a neighbour knows, on real recordings
canoe-mixed         learning   measurement  Canoe with helper and target on different engines
canoe-paper         learning   measurement  The gain and the bytes of Canoe with built-in models and own networks, beside FedAvg
canoe-regression    learning   measurement  Canoe for a number in place of classes
codec-curves        learning   measurement  Accuracy against uploaded bytes for each codec
command-figures     commands   measurement  Time and memory of whole commands of the native tool, beside Python scripts
default-figures     learning   measurement  The defaults of run beside LightGBM on 13 tables: clean, with a failed read, and at unlike sites
detector-figures    live       measurement  Faults found and false alarms on recordings of machines
engine-figures      learning   measurement  Speed and memory of both engines, side by side
fast-rounds         lines      measurement  Rounds on a fast line, in turns with those of f62a8d4f
fleet-figures       fleet      measurement  An idle agent, ten agents at once, and 500 under one controller
floor-figures       learning   measurement  What the floor of five rows costs trees on the 13 tables of default-figures
frozen-figures      learning   measurement  A new last layer on a frozen ResNet-18, beside 3bb77835 and PyTorch
journal-figures     live       measurement  Time of flame-edge alarms and memory of the agent, with up to 200 000 entries
kernel-figures      learning   measurement  The parameter kernels, compared with the speed of the memory
line-figures        transport  measurement  A model over a slow, lossy line, and 1,000 connections after a restart of the broker
live-figures        live       measurement  Speed and memory of live monitors, and their exchanges of models
live-learning       learning   measurement  How well live sites learn when labels come late
live-speed          live       measurement  Messages in a second of processor time, beside another version of the agent
number-figures      learning   measurement  Errors of learned numbers, now and ahead in time
picture-figures     learning   measurement  Time, memory and bytes of pictures on the pretrained network, beside a bare session
reaction-times      table      measurement  How soon hosts stop, and how soon a full disk, a lost broker and a timeout are reported
round-figures       transport  measurement  Time, bytes and memory of rounds without training
runtime-curves      learning   measurement  Both runtimes in one job, and LeNet on all of MNIST
slow-rounds         lines      measurement  Time and bytes of rounds with a gateway behind 12 kB/s, also with delay and loss
status-traffic      fleet      measurement  The bytes that a long job costs the device of the aggregator
throughput          table      measurement  Megabytes a second through the embedded broker and through mosquitto
tree-figures        learning   measurement  Boosted trees with their defaults on five data sets of plants, beside forests and boosting
uneven-figures      learning   measurement  Time to 90 % accuracy with slow lines, a slow aggregator and stragglers
view-figures        table      measurement  What the page of flame-edge view costs a browser with 1 000 devices
released-state      released   tool         Makes the killed runs of a released version, which ReleasedStateTests resumes
released-telemetry  released   tool         Makes the telemetry stores of a released version, which ReleasedTelemetryTests opens
view-pictures       live       tool         Takes the pictures of docs/view.md
'

# ./test long docs
# Compares what the commands write with what the pages show. ./test all runs the fast ones. Needs mosquitto and its clients.
docs() {
  build FlameEdge.sln
  run_explicit Cli.Tests -trait docs=slow
}

# ./test long drawn-lines [FIRST_SEED [COUNT]]
# Plays whole jobs at mosquitto, behind slow lines on a virtual clock. ./test all has a few seeds. Takes about five minutes.
# With a COUNT of 1, it prints every packet.
drawn_lines() {
  [[ $# -le 2 && "${1:-9} ${2:-200}" =~ ^[0-9]+\ [1-9][0-9]*$ ]] || usage
  require mosquitto
  build tests/FlameEdge.Mqtt.Tests
  FLAMEEDGE_SEED=${1:-9} FLAMEEDGE_SEEDS=${2:-200} run_explicit Mqtt.Tests -trait long=drawn-lines -showLiveOutput
}

# ./test long fleet-faults [FIRST_SEED [COUNT]]
# ./test all has fixed seeds. Here each day has others by default. Takes about half an hour.
# A failure prints its seed and events.
fleet_faults() {
  build tests/FlameEdge.Core.Tests
  export FLAMEEDGE_SEED=${1:-$(date -u +1%j000)} FLAMEEDGE_SEEDS=${2:-1000}
  run_explicit Core.Tests -trait long=fleet-faults -showLiveOutput
}

# ./test long fleet-faults-300 [FIRST_SEED]
fleet_faults_300() {
  fleet_faults "${1:-}" 300
}

# ./test long fleet-upkeep [FIRST_SEED [COUNT]]
# ./test all has fixed seeds. Here each day has others by default. A failure prints its seed and events.
fleet_upkeep() {
  build tests/FlameEdge.Core.Tests
  export FLAMEEDGE_SEED=${1:-$(date -u +1%j000)} FLAMEEDGE_SEEDS=${2:-300}
  run_explicit Core.Tests -trait long=fleet-upkeep -showLiveOutput
}

# ./test long retained-faults
retained_faults() {
  build tests/FlameEdge.Core.Tests
  run_explicit Core.Tests -trait long=retained-faults
}

# ./test long many-runs
many_runs() {
  build tests/FlameEdge.Core.Tests
  run_explicit Core.Tests -trait long=many-runs -showLiveOutput
}

# ./test long fleet-month
# Real agents and a real controller run on a virtual clock. ./test all has the same events within two days. Takes about ten minutes.
# Fails if a round lacks its quorum, if the job's state does not show an absence within a minute, or if the job does not complete.
fleet_month() {
  build tests/FlameEdge.Core.Tests
  run_explicit Core.Tests -trait long=month
}

# ./test long live-pumps [FIRST_SEED [COUNT]]
# Plays a gateway's first minutes on a virtual clock, with the settings of watch and learn. ./test has a few seeds. Takes half a minute.
# Fails if an alarm is false, or does not come within 45 s.
live_pumps() {
  [[ $# -le 2 && "${1:-1} ${2:-200}" =~ ^[0-9]+\ [1-9][0-9]*$ ]] || usage
  build tests/FlameEdge.Core.Tests
  FLAMEEDGE_SEED=${1:-1} FLAMEEDGE_SEEDS=${2:-200} run_explicit Core.Tests -trait long=live-pumps -showLiveOutput
}

# ./test long live-weeks
# The weeks have shifts, weekends, a replaced sensor, a planned stop and a fault.
live_weeks() {
  build tests/FlameEdge.Live.Tests
  run_explicit Live.Tests -trait live=weeks -showLiveOutput
}

# ./test long live-year [SITES [SEEDS]]
# Sites restart, come and go, sensors are replaced, and people answer late. The default is ten sites and one seed.
# Prints what a site needs in each month, and how much better it is than without neighbours.
# Fails if a site grows by a tenth in its second month, or grows after its bounded stores are full.
# Also fails if a site exceeds a fixed ceiling, or is worse than alone by more than 0.01.
live_year() {
  [[ $# -le 2 && "${1:-10} ${2:-1}" =~ ^[1-9][0-9]*\ [1-9][0-9]*$ ]] || usage
  build tests/FlameEdge.Core.Tests
  LIVE_YEAR_SITES=${1:-10} LIVE_YEAR_SEEDS=${2:-1} run_explicit Core.Tests -trait long=live-year -showLiveOutput
}

# ./test long microcontroller
# Learns five models, and compares their C headers with model predict, on this machine and under qemu. Takes about two minutes.
# Needs the reference data, g++, clang, libclang-rt-dev, gcc-arm-none-eabi, libnewlib-arm-none-eabi and qemu-system-arm.
microcontroller() {
  require_data
  require g++ clang arm-none-eabi-gcc qemu-system-arm
  build tests/FlameEdge.Cli.Tests
  run_explicit Cli.Tests -class FlameEdge.Cli.Tests.CExport.CortexFigures -showLiveOutput
}

# ./test long packages
# Needs the whole history of the repository.
packages() {
  [ $# = 0 ] || usage
  build tests/FlameEdge.Packages.Tests
  run_explicit Packages.Tests
}

# ./test long reaction-times
# ./test all runs the same tests without their limits on the real clock. Needs a quiet machine.
reaction_times() {
  local project
  build FlameEdge.sln
  for project in {,LiteDb.,View.,Cli.}Tests; do
    FLAMEEDGE_TIMED=1 run_tests "$project" -trait long=reaction-times || return
  done
}

# ./test long throughput
# Sends 40 MB to one worker, to four, and from four. Needs mosquitto and a quiet machine.
throughput() {
  build tests/FlameEdge.Mqtt.Tests
  run_explicit Mqtt.Tests -class FlameEdge.Mqtt.Tests.ThroughputTests -showLiveOutput
}

# ./test long view-figures
# Also measures how soon the page shows what is lost. Needs mosquitto, chromium and a quiet machine. Takes a minute and a half.
view_figures() {
  build tests/FlameEdge.View.Tests
  run_explicit View.Tests -class FlameEdge.View.Tests.Browsing.PageFigures -showLiveOutput | sed -n 's/.*\[OUTPUT\] //p; /FAIL/p'
}

list_rows() {
  sed -nE 's/^([^ ]+ +)[^ ]+ +/\1/p' <<<"$rows"
}

case $* in
  '')
    list_rows
    exit
    ;;
  --rows)
    echo "$rows"
    exit
    ;;
esac

file=$(awk -v name="$1" 'NF && $1 == name { print $2 }' <<<"$rows")
if [ -z "$file" ]; then
  echo "No long test is called '$1'. These exist:" >&2
  list_rows >&2
  exit 2
fi

# shellcheck source=tests/long/common.sh
. tests/long/common.sh
if [ "$file" != table ]; then
  # shellcheck source=/dev/null
  . "tests/long/$file.sh"
fi
run_row "$@"
