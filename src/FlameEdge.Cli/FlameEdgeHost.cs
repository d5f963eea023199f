using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Metrics;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.People;
using FlameEdge.Cli.Plots;
using FlameEdge.Cli.Run;
using FlameEdge.Cli.Run.GoodParts;
using FlameEdge.Cli.Running;
using FlameEdge.Cli.Service;
using FlameEdge.Cli.TableFiles;
using FlameEdge.Cli.Verbs;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.Models;
using FlameEdge.Running;
using FlameEdge.Tasklets;

namespace FlameEdge.Cli;

/// <summary>Runs <c>flame-edge</c> from your own program, with your own roles and engines.</summary>
public static class FlameEdgeHost
{
    /// <summary>
    /// Runs one command line and returns the process's exit code (<see cref="ExitCode"/>). Results go to standard output, and errors to
    /// standard error.
    /// </summary>
    /// <param name="args">The command line.</param>
    /// <param name="roles">Adds your own roles to the built-in ones.</param>
    /// <param name="engines">The training engines, the preferred one first; null for ONNX Runtime alone.</param>
    public static Task<int> RunAsync(string[] args, Action<RoleCatalog>? roles = null, IReadOnlyList<IEngine>? engines = null) =>
        Utf8Console.RunAsync((output, error) => RunAsync(args, roles, engines, output, error, CancellationToken.None));

    /// <summary>
    /// Runs one command line with the given streams, and returns the exit code. Use it in tests and in programs that embed the tool.
    /// </summary>
    public static async Task<int> RunAsync(
        string[] args,
        Action<RoleCatalog>? roles,
        IReadOnlyList<IEngine>? engines,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        ConvertedText.Converter = ConvertedTables.Open;
        using var export = OtlpExport.Start();
        var parts = PartsOf(roles, engines);
        return await new CommandLine(Verbs(parts), parts.Engines).RunAsync(args, output, error, cancellationToken);
    }

    /// <summary>The roles, engines and output functions of the tool.</summary>
    internal static HostParts PartsOf(Action<RoleCatalog>? roles, IReadOnlyList<IEngine>? engines) =>
        HostParts.Of(roles, engines) with
        {
            Tool = new()
            {
                ReadYaml = YamlSpecReader.Read,
                Live = LiveProgress.On,
                ShowRounds = ResultTable.Write,
                ShowWorth = WorthText.Write,
                ShowSites = SiteResults.Write,
                SaveMaps = HeldOutMaps.Save,
                Plots = LearningCurves.Of,
            },
        };

    /// <summary>All commands with their options. docs/reference/commands.md is generated from them.</summary>
    internal static RootCommand Verbs(HostParts parts)
    {
        var verbs = Tree(parts);
        foreach (var verb in JobControlVerbs.Create())
        {
            verbs.Subcommands.Single(group => group.Name == "job").Add(verb);
        }

        GroupedHelp.Use(verbs);
        return verbs;
    }

    private static RootCommand Tree(HostParts parts) => Tree(parts, new JobSource(YamlSpecReader.Read, parts.Roles.Kinds));

    private static RootCommand Tree(HostParts parts, JobSource jobs) =>
        new("FlameEdge: federated learning and anomaly detection for edge devices, over MQTT.")
        {
            RunVerb.Create(parts, new CsvArguments(jobs, parts.Roles.Kinds, parts.Time)),
            CompareVerb.Create(),
            new Command("job", "Check job files, and manage the jobs that a controller runs.")
            {
                JobValidateVerb.Create(parts, jobs),
                JobJsonVerb.Create(jobs),
                JobPlanVerb.Create(jobs),
                JobSubmitVerb.Create(jobs),
                JobShowVerb.Create(),
            },
            new Command("model", "Predict with a trained model, or check and convert a model file.")
            {
                ModelPredictVerb.Create(parts.Time),
                ModelInspectVerb.Create(),
                ModelCheckVerb.Create(),
                ModelExportVerb.Create(jobs, parts.Time),
            },
            WatchVerb.Create(parts),
            ServiceVerbs.Create(parts),
            LearnVerb.Create(),
            LiveVerb.Create(),
            AlarmsVerb.Create(),
            ViewVerb.Create(),
            PeopleVerbs.Create(),
            FleetVerbs.Create(),
            ControllerVerb.Create(parts.Time),
            DoctorVerb.Create(parts.Engines),
            ConfigExplainVerb.Create(parts),
            new Command("topology", "Show how a job's workers exchange models, or write a fleet's access rights.")
            {
                TopologyExpandVerb.Create(jobs),
                TopologyGraphVerb.Create(jobs),
                TopologyAclVerb.Create(),
            },
            IdentityVerbs.Create(),
            new Command("broker", "Test brokers.") { BrokerProbeVerb.Create() },
            new Command("sensor", "Simulate sensors, to try telemetry without hardware.") { SensorSimulateVerb.Create() },
            new Command("canoe", "Measure what gateways gain when they borrow knowledge from each other.")
            {
                CanoeBenchVerb.Create(),
                CanoeStreamsVerb.Create(),
                CanoeStoryVerb.Create(),
            },
        };
}
