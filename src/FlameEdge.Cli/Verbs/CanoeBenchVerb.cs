using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Canoe;
using FlameEdge.Cli.Canoe.Broker;
using FlameEdge.Cli.Output;
using FlameEdge.Collaborative.Bench;
using FlameEdge.Diagnostics;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>canoe bench</c>: compares Canoe with learning alone, federated learning and other ways to borrow knowledge.</summary>
internal static class CanoeBenchVerb
{
    // The seeds for tuning the isolated learner's rate. They are far from all reported seeds.
    private static readonly int[] s_tuningSeeds = [2000, 2001, 2002, 2003, 2004];

    public static Command Create()
    {
        var arguments = new StreamArguments();
        var streams = new Option<string?>("--streams") { Description = "use the stored streams in this folder", HelpName = "FOLDER" };
        var methods = MethodsOption();
        var rate = new Option<float?>("--isolated-rate")
        {
            Description = "learning rate of the method without help; by default the best one on other seeds",
            HelpName = "R",
            CustomParser = argument => (float)RunOptionChecks.Number(0.0001, 10)(argument),
        };
        var jobs = new Option<int>("--jobs")
        {
            Description = "number of seeds that run at the same time",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var format = new Option<string>("--format")
        {
            Description = "format of the output",
            HelpName = "NAME",
            DefaultValueFactory = _ => "table",
        };
        var broker = BrokerOption();
        var played = new Option<int>("--broker-seeds")
        {
            Description = "number of seeds that also run over a broker, with a process for each site, to count all bytes",
            HelpName = "N",
            DefaultValueFactory = _ => 0,
        };
        format.AcceptOnlyFromAmong("table", "json");
        var verb = new Command(
            "bench",
            "Compare methods on the same streams: without help, federated learning and borrowed knowledge. Writes a report."
        );
        arguments.AddTo(verb, "out/canoe", "folder for canoe.md and its pictures");
        foreach (var option in new Option[] { streams, methods, rate, broker, played, jobs, format })
        {
            verb.Add(option);
        }

        verb.SetAction(
            (parsed, cancellationToken) =>
            {
                var plan = arguments.Read(parsed) with
                {
                    Streams = parsed.GetValue(streams),
                    Methods =
                    [
                        .. parsed
                            .GetValue(methods)!
                            .Select(name => StreamArguments.OneOf("method", name, [.. StreamBench.Methods, .. StreamBench.BadShares])),
                    ], // The option has a default.
                    IsolatedRate = parsed.GetValue(rate),
                    BrokerUri = parsed.GetValue(broker),
                    BrokerSeeds = StreamArguments.Within("--broker-seeds", parsed.GetValue(played), 0, 100),
                    Jobs = StreamArguments.Within("--jobs", parsed.GetValue(jobs), 1, Math.Max(1, Environment.ProcessorCount)),
                };
                return Task.Run(
                    () =>
                        RunAsync(
                            plan,
                            parsed.GetValue(format) == "json",
                            parsed.InvocationConfiguration.Output,
                            parsed.InvocationConfiguration.Error,
                            cancellationToken
                        ),
                    cancellationToken
                );
            }
        );
        return verb;
    }

    private static Option<string[]> MethodsOption() =>
        new("--methods")
        {
            Description =
                $"one or more of {string.Join(", ", StreamBench.Methods)}; by default all for W1 and canoe for the others. "
                + $"For W7 the percentage of bad packets: {string.Join(", ", StreamBench.BadShares)}, by default all",
            HelpName = "NAME",
            AllowMultipleArgumentsPerToken = true,
        };

    private static Option<Uri?> BrokerOption() =>
        new("--broker")
        {
            Description =
                "address of a broker for --broker-seeds, such as mqtt://host:port, without TLS and login; by default the command starts one",
            HelpName = "URL",
            CustomParser = RunOptionChecks.Broker,
        };

    private static async Task<int> RunAsync(
        BenchPlan plan,
        bool isJson,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        var datasets = plan.ChosenDatasets(StreamArguments.Datasets);
        Directory.CreateDirectory(plan.Out);
        var progress = new CanoeProgress(error, plan.RunCount(datasets));
        var report = new CanoeReport(plan.Out);
        var broker = plan.BrokerSeeds > 0 ? new BrokerReport() : null;
        Dictionary<string, float> rates = new(StringComparer.Ordinal);
        List<StreamFigures> figures = [];
        await progress.AroundAsync(async () =>
        {
            foreach (var dataset in datasets)
            {
                rates[dataset] = plan.IsolatedRate
                    ?? Bench(StreamBench.Fresh(plan.Data ?? "", s_tuningSeeds)).TunedRate(dataset, cancellationToken);
                var bench = Bench(
                    plan.Streams is null
                        ? StreamBench.Fresh(plan.Data ?? "", plan.SeedNumbers)
                        : new StreamBench(plan.Streams, plan.Data ?? "")
                );
                foreach (var name in plan.ChosenWorkloads(bench.Workloads(dataset)))
                {
                    figures.AddRange(bench.Run(dataset, name, plan.MethodsFor(name), rates[dataset], cancellationToken));
                    report.Write(plan.Head(), rates, figures, broker); // Save the results so far, because a long run may be interrupted.
                    foreach (
                        var of in figures
                            .Where(of =>
                                broker is not null
                                && plan.IsPlayed(name)
                                && of.Dataset == dataset
                                && of.Workload == name
                                && (of.Method == "canoe" || name == "W7")
                            )
                            .ToArray()
                    )
                    {
                        // The filter above ensures that broker is not null.
                        await PlayAsync(plan, bench, of, rates[dataset], broker!, cancellationToken);
                        report.Write(plan.Head(), rates, figures, broker);
                    }
                }
            }
        });

        if (figures.Count == 0)
        {
            throw new TopologyException($"{plan.Streams} holds no {plan.Workload} of {string.Join(", ", datasets)}");
        }

        if (isJson)
        {
            CanoeJson.Write(output, rates, figures, broker);
            return ExitCode.Ok;
        }

        Show(output, figures);
        output.WriteLine($"report: {report.Path}");
        return ExitCode.Ok;

        StreamBench Bench(StreamBench bench)
        {
            (bench.Jobs, bench.Progress) = (plan.Jobs, progress.Report);
            return bench;
        }
    }

    // Repeats the seeds with separate processes over a broker. Also runs a federated job of the same size, once per dataset.
    private static async Task PlayAsync(
        BenchPlan plan,
        StreamBench bench,
        StreamFigures canoe,
        float rate,
        BrokerReport report,
        CancellationToken cancellationToken
    )
    {
        var folder = Path.Combine(plan.Out, "broker");
        var player = new BrokerBench(plan.BrokerUri, folder, plan.Data);
        var (layers, sites) = bench.Shape(canoe.Dataset, canoe.Workload);
        var all = canoe.Seeds[0].Method.Count;

        // W6 has no drift and also runs at half length. The difference between both runs is the cost of an idle site.
        foreach (var batches in canoe.Workload == "W6" ? new[] { all / 2, all } : [all])
        {
            var streams = bench.Store(canoe.Dataset, canoe.Workload, Path.Combine(folder, $"streams-{batches}"), batches);
            foreach (var (seed, stream) in canoe.Seeds.Zip(streams).Take(plan.BrokerSeeds))
            {
                report.Runs.Add(
                    await player.PlayAsync(
                        canoe.Dataset,
                        canoe.Workload,
                        canoe.Workload == "W7" ? canoe.Method : null,
                        seed,
                        stream,
                        batches,
                        rate,
                        sites,
                        cancellationToken
                    )
                );
            }
        }

        if (canoe.Workload == "W1")
        {
            report.Federated[canoe.Dataset] = (
                await player.FederateAsync(layers, codec: null, cancellationToken),
                await player.FederateAsync(layers, "{ up: top-k 1% + int8, down: delta + top-k 1% + int8 }", cancellationToken)
            );
        }
    }

    private static void Show(TextWriter output, List<StreamFigures> figures)
    {
        var table = Terminal.Table("dataset", "workload", "method", "median ×", "means ×", "batches 1–30", "worst seed", "bytes");
        foreach (var of in figures)
        {
            table.AddRow(
                of.Dataset,
                of.Workload,
                of.Method,
                FormatNumber(of.MedianRatio, "0.0"),
                FormatNumber(of.RatioOfMeans, "0.0"),
                $"{FormatNumber(of.Area.Isolated, "0.000")} → {FormatNumber(of.Area.Method, "0.000")}",
                FormatNumber(of.WorstSeed, "+0.000;-0.000;0.000"),
                FormatNumber(of.PayloadBytes, "0")
            );
        }

        Terminal.Show(output, table);
    }

    private static string FormatNumber(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture);
}
