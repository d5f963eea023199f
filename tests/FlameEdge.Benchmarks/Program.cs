using System.Globalization;
using BenchmarkDotNet.Running;
using FlameEdge.Benchmarks.Algorithms;
using FlameEdge.Benchmarks.Canoe;
using FlameEdge.Benchmarks.Canoe.Labels;
using FlameEdge.Benchmarks.Canoe.Paper;
using FlameEdge.Benchmarks.Canoe.Real;
using FlameEdge.Benchmarks.Codecs;
using FlameEdge.Benchmarks.Crowd;
using FlameEdge.Benchmarks.Engines;
using FlameEdge.Benchmarks.Kernels;
using FlameEdge.Benchmarks.Lines;
using FlameEdge.Benchmarks.Live;
using FlameEdge.Benchmarks.Live.Detector;
using FlameEdge.Benchmarks.Many;
using FlameEdge.Benchmarks.Numbers;
using FlameEdge.Benchmarks.Predicting;
using FlameEdge.Benchmarks.Reading;
using FlameEdge.Benchmarks.Recorded;
using FlameEdge.Benchmarks.Rounds;
using FlameEdge.Benchmarks.Trees;
using FlameEdge.Benchmarks.Uneven;
using FlameEdge.Collaborative.Bench;
using FlameEdge.LiteDb;
using FlameEdge.RoundWorker.Crowd;
using Microsoft.Extensions.Logging.Abstractions;

// A name in brackets is a long test: ./test long NAME runs the mode. Without a mode these are BenchmarkDotNet's own arguments.
//   algorithms DATA FOLDER [FAMILY…]             accuracy by round of every optimizer, mode, rule, selector (algorithm-figures)
//   backlog [READINGS [DEVICES]]                 the past readings from code that an agent takes in a second (docs/performance.md)
//   bursts FILE                                  what a message of 3 x 8192 samples costs a dataset (tests/tools/burst_cost.py)
//   canoe STREAMS DATA [DATASET…]                stored streams against their bands (canoe-bands)
//   canoe-difficulty NOISE…                      what the isolated learner converges to on generated sensors (docs/canoe.md)
//   canoe-labels TOOL DATA PAIRS [WAY…]          the model that a site leaves with few labels, beside its rivals (canoe-labels)
//   canoe-live FILE                              sites whose labels come late, alone and with neighbours (live-learning)
//   canoe-machines                               whether a neighbour's model recognises a fault that is new here (live-learning)
//   canoe-mixed STREAMS DATA DATASET             helper and target on different engines (canoe-mixed)
//   canoe-paper STREAMS FIRST COUNT [MODEL…]     the gain and the bytes of help, for built-in models and own networks (canoe-paper)
//   canoe-real CASES                             a fault that one real machine knows, named on the next (canoe-machines)
//   canoe-regression STREAMS DATA DATASET        a number in place of classes (canoe-regression)
//   codecs DATA FOLDER                           accuracy against bytes for each codec (codec-curves)
//   crowd AGENTS [WORKER]                        what an agent costs in messages, bytes, processor time and memory (docs/large-fleets.md);
//                                                WORKER is tests/FlameEdge.RoundWorker, published: then the agents are native code
//   crowd BROKER FIRST COUNT FOLDER [paced]      many agents in one process (fleet-figures);
//   crowd-controller BROKER FOLDER               their controller
//   engines [REPEATS [SECONDS [STEPS]]]          the two engines side by side (engine-figures);
//   engine …                                     one of their processes (docs/performance.md)
//   kernels [REPEATS]                            the parameter kernels beside the machine's memory (kernel-figures)
//   line-hub BROKER, line-device BROKER BYTES    a model there and back (line-figures)
//   detector DATA [SET…]                         faults that the detector of unusual behaviour finds (detector-figures)
//   detector-answers DATA [SET…]                 the same beside the figures with answers (detector-figures --answers)
//   detector-brief DATA [SET…]                   the same without the table of acceptAfter (ReadmeAlarmTests)
//   detector-checks DATA [SET…]                  the same without each check in turn (detector-figures --checks)
//   detector-curve DATA                          the real sets with fewer false alarms asked for (detector-figures --curve)
//   detector-speed                               what the detector costs for a window (detector-figures)
//   live-answers BROKER COUNT                    the time until an agent says what a device shows (live-figures)
//   live-exchanges COUNT                         answers and models that outlive kills (live-figures);
//   live-exchanging FOLDER TIME MODEL            the process that is killed
//   live-load BROKER PROCESS RATE SECONDS        messages that an agent with monitors reads (live-figures)
//   live-spoiled                                 spoiled models that take over (live-figures)
//   many-devices COUNT                           what a message and a device cost a monitor (docs/reports/scale.md)
//   many-sites COUNT directory|alone             messages of a Canoe job (docs/reports/scale.md)
//   many-trainers COUNT [--simulate]             a round of flame-edge run (docs/reports/scale.md)
//   module-memory [FILE]                         the memory of many predictions with a Torch module (docs/performance.md)
//   numbers DATA                                 errors of learned numbers beside other models (number-figures)
//   own-loss [TURNS]                             a training step with an own loss beside a plain TorchSharp loop (docs/performance.md)
//   pictures NETWORK FOLDER [COUNT]              time, memory and bytes of pictures on a pretrained network (picture-figures);
//   pictures-tool COMMAND…                       one of their processes
//   predicting [TURNS]                           one prediction beside a bare session of ONNX Runtime (docs/performance.md)
//   reading [ROWS [TURNS]]                       a csv file read by the loader and by the reader library alone (docs/performance.md);
//   reading loader|library FILE                  one of their processes
//   rows [ROWS [TURNS]]                          the memory of learning rows from code and from a file (docs/performance.md);
//   rows WAY MODEL ROWS FILE                     one of their processes
//   recorded-agents [COUNT…]                     what a controller alone takes for many agents (docs/reports/scale.md)
//   rounds …, rounds-killed …                    whole rounds without training (round-figures)
//   storm BROKER AGENTS                          the connections of many agents (line-figures)
//   tree-speed [ROWS…]                           what a round of boosted trees costs a device (docs/performance.md)
//   uneven DATA REPEATS [CASE…]                  time to 90 % on fleets of unlike devices (uneven-figures)
if ((await LearningAsync(args) ?? await SpeedAsync(args) ?? await LiveAsync(args) ?? await ManyAsync(args) ?? Canoe(args)) is { } exitCode)
{
    return exitCode;
}

BenchmarkSwitcher.FromAssembly(System.Reflection.Assembly.GetExecutingAssembly()).Run(args);
return 0;

// Each of these returns the exit code of its mode, or null for arguments that are not its own.
static async Task<int?> LearningAsync(string[] args)
{
    switch (args)
    {
        case ["codecs", var data, var folder]:
            return await CodecCurves.RunAsync(data, folder, Console.Out) ? 0 : 1;
        case ["numbers", var data]:
            return await NumberFigures.RunAsync(data, Console.Out) ? 0 : 1;
        case ["pictures", var network, var folder, .. var rest]:
            return PictureFigures.Run(Console.Out, network, folder, Number(rest, 0, 200)) ? 0 : 1;
        case ["pictures-tool", .. var command]:
            return await PictureFigures.RunOneAsync(command);
        case ["algorithms", var data, var folder, .. var families]:
            await AlgorithmCurves.RunAsync(data, folder, Console.Out, families);
            return 0;
        case ["canoe-paper", var folder, var first, var count, .. var models]:
            await PaperTable.RunAsync(folder, [.. Enumerable.Range(Number([first], 0, 0), Number([count], 0, 0))], models, Console.Out);
            return 0;
        case ["canoe-labels", var tool, var data, var pairs, .. var ways]:
            return await LabelFigures.RunAsync(tool, data, pairs, ways, Console.Out, Console.Error);
        case ["uneven", var data, var repeats, .. var names]:
            await UnevenFleet.RunAsync(data, Number([repeats], 0, 1), Console.Out, names);
            return 0;
        default:
            return null;
    }
}

static async Task<int?> SpeedAsync(string[] args)
{
    switch (args)
    {
        case ["engines", .. var rest]:
            return EngineComparison.Run(Console.Out, Number(rest, 0, 5), Number(rest, 1, 2), Number(rest, 2, 100_000)) ? 0 : 1;
        case ["kernels", .. var rest]:
            return KernelFigures.Run(Console.Out, Number(rest, 0, 15)) ? 0 : 1;
        case ["recorded-agents", .. var rest]:
            int[] sizes = rest is [] ? [1000, 2000, 10_000] : [.. rest.Select(count => Number([count], 0, 0))];
            await ControllerFigures.RunAsync(Console.Out, sizes);
            return 0;
        case ["own-loss", .. var rest]:
            return OwnLossSpeed.Run(Console.Out, Number(rest, 0, 101)) ? 0 : 1;
        case ["module-memory"]:
            return await ModuleMemory.RunAsync();
        case ["module-memory", var file]:
            return ModuleMemory.Measure(Console.Out, file) ? 0 : 1;
        case ["predicting", .. var rest]:
            return await PredictionSpeed.RunAsync(Console.Out, Number(rest, 0, 301)) ? 0 : 1;
        case ["bursts", var file]:
            return BurstFigures.Run(file, Console.Out) ? 0 : 1;
        case ["tree-speed", .. var rest]:
            TreeSpeed.Run(Console.Out, rest is [] ? [100_000, 1_000_000] : [.. rest.Select(rows => Number([rows], 0, 0))]);
            return 0;
        case ["reading", ("loader" or "library") and var how, var path]:
            ReadingFigures.RunOne(how, path);
            return 0;
        case ["rows", var way, var kind, var rows, var path]:
            await RowsMemory.RunOneAsync(way, kind, int.Parse(rows, CultureInfo.InvariantCulture), path);
            return 0;
        case ["rows", .. var rest]:
            RowsMemory.Run(Console.Out, Number(rest, 0, 1_000_000), Number(rest, 1, 3));
            return 0;
        case ["reading", .. var rest]:
            ReadingFigures.Run(Console.Out, Number(rest, 0, 2_000_000), Number(rest, 1, 5));
            return 0;
        case ["engine", var engine, var model, var batch, var seconds, var steps]:
            var length = double.Parse(seconds, CultureInfo.InvariantCulture);
            using (FlameEdge.Files.OwnProcess.Claim()) // The figures are those of FlameEdge's own programs.
            {
                EngineMeter.Run(engine, model, Number([batch], 0, 0), length, Number([steps], 0, 0));
            }

            return 0;
        case ["crowd", var agents, .. { Length: <= 1 } worker]:
            await CrowdFigures.RunAsync(Number([agents], 0, 0), worker.FirstOrDefault(), Console.Out);
            return 0;
        case ["crowd", var broker, var first, var count, var folder, .. var rest]:
            await AgentCrowd.RunAsync(broker, Number([first], 0, 0), Number([count], 0, 0), folder, isPaced: rest is ["paced"]);
            return 0;
        case ["crowd-controller", var broker, var folder]:
            string[] command = ["controller", "--broker", broker, "--state", folder];
            return await FlameEdge.Cli.FlameEdgeHost.RunAsync(command, null, null, Console.Out, Console.Error, CancellationToken.None);
        case ["line-hub", var broker]:
            await LineModel.AnswerAsync(broker);
            return 0;
        case ["line-device", var broker, var bytes]:
            await LineModel.SendAsync(broker, Number([bytes], 0, 0));
            return 0;
        case ["storm", var broker, var agents]:
            await ConnectionStorm.RunAsync(broker, Number([agents], 0, 0));
            return 0;
        case ["rounds", var program, var floor, var rounds, .. var cases]:
            await RoundsBench.RunAsync(Console.Out, program, floor, Number([rounds], 0, 0), cases);
            return 0;
        case ["rounds-killed", var program, var rounds, var played]:
            return await RoundsBench.KillAsync(Console.Out, program, Number([rounds], 0, 0), played) ? 0 : 1;
        default:
            return null;
    }
}

static async Task<int?> LiveAsync(string[] args)
{
    switch (args)
    {
        case ["detector" or "detector-brief", var data, .. var sets]:
            return await DetectorFigures.RunAsync(Console.Out, Console.Error, data, sets, isBrief: args[0] != "detector") ? 0 : 1;
        case ["detector-answers", var data, .. var sets]:
            return await AnswerFigures.RunAsync(Console.Out, Console.Error, data, sets) ? 0 : 1;
        case ["detector-checks", var data, .. var sets]:
            return await CheckFigures.RunAsync(Console.Out, Console.Error, data, sets) ? 0 : 1;
        case ["detector-curve", var data]:
            return await CurveFigures.RunAsync(Console.Out, Console.Error, data) ? 0 : 1;
        case ["backlog", .. var sizes]:
            await BacklogFigures.RunAsync(Number(sizes, 0, 200_000), Number(sizes, 1, 1), Console.Out);
            return 0;
        case ["detector-speed"]:
            DetectorSpeed.Run(Console.Out);
            return 0;
        case ["live-answers", var broker, var count]:
            await LiveLoad.AnswerAsync(broker, Number([count], 0, 0), Console.Out);
            return 0;
        case ["live-exchanges", var count]:
            await ModelExchanges.RunAsync(Number([count], 0, 0), Console.Out);
            return 0;
        case ["live-exchanging", var folder, var time, var model]:
            // Nobody kills it where the process that started it has ended.
            using (var bound = new CancellationTokenSource(TimeSpan.FromMinutes(5)))
            await using (var state = LiteDbStateStore.Open(folder, NullLogger.Instance))
            {
                var start = DateTimeOffset.FromUnixTimeSeconds(Number([time], 0, 0));
                await ExchangingMonitor.RunAsync(state, start, Number([model], 0, 0), Console.Out, bound.Token);
            }

            return 0;
        case ["live-load", var broker, var process, var rate, var seconds]:
            await LiveLoad.SendAsync(broker, Number([process], 0, 0), Number([rate], 0, 0), Number([seconds], 0, 0), Console.Out);
            return 0;
        case ["journal", var folder, var count]:
            await JournalYear.WriteAsync(folder, Number([count], 0, 0));
            return 0;
        case ["live-spoiled"]:
            SpoiledModels.Run(Console.Out);
            return 0;
        default:
            return null;
    }
}

static async Task<int?> ManyAsync(string[] args)
{
    switch (args)
    {
        case ["many-devices", var count]:
            await ManyDevices.RunAsync(Number([count], 0, 0), Console.Out);
            return 0;
        case ["many-sites", var count, ("directory" or "alone") and var kind]:
            await ManySites.RunAsync(Number([count], 0, 0), hasDirectory: kind == "directory", Console.Out);
            return 0;
        case ["many-trainers", var count, .. var options]:
            await ManyTrainers.RunAsync(Number([count], 0, 0), options, Console.Out);
            return 0;
        default:
            return null;
    }
}

static int? Canoe(string[] args)
{
    switch (args)
    {
        case ["canoe", var streams, var data, .. var datasets]:
            return BandReport.Run(Console.Out, streams, data, datasets);
        case ["canoe-live", var file]:
            FlameEdge.Benchmarks.Canoe.LiveLearning.Run(file, Console.Out);
            return 0;
        case ["canoe-machines"]:
            NewFaults.Run(Console.Out);
            return 0;
        case ["canoe-real", var cases]:
            return RealMachines.Run(cases, Console.Out);
        case ["canoe-mixed", var streams, var data, var dataset]:
            return MixedRuntimes.Run(Console.Out, streams, data, dataset);
        case ["canoe-difficulty", .. var noises]:
            foreach (var noise in noises.Select(noise => double.Parse(noise, CultureInfo.InvariantCulture)))
            {
                var (accuracy, rate) = SensorDifficulty.Of(noise, [2000, 2001, 2002, 2003, 2004]);
                Console.WriteLine(
                    string.Create(CultureInfo.InvariantCulture, $"noise {noise}: isolated converges to {accuracy:0.0000} at rate {rate}")
                );
            }

            return 0;
        case ["canoe-regression", var streams, var data, var dataset]:
            RegressionReport.Run(Console.Out, streams, data, dataset);
            return 0;
        default:
            return null;
    }
}

static int Number(string[] values, int at, int otherwise) =>
    at < values.Length ? int.Parse(values[at], CultureInfo.InvariantCulture) : otherwise;
