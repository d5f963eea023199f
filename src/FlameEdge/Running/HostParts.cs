using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The roles, engines and tool functions that a program includes.</summary>
internal sealed record HostParts
{
    /// <summary>The available role programs.</summary>
    public required RoleCatalog Roles { get; init; }

    /// <summary>The engines that train and score models, in order of preference. There is at least one.</summary>
    public required IReadOnlyList<IEngine> Engines { get; init; }

    /// <summary>The functions that the operator's tool adds; null in the agent.</summary>
    public ToolParts? Tool { get; init; }

    /// <summary>The clock of runs, agents and controllers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The standard roles with those of the caller, and ONNX Runtime unless the caller names engines.</summary>
    public static HostParts Of(Action<RoleCatalog>? roles, IReadOnlyList<IEngine>? engines)
    {
        var catalog = StandardRoles.Catalog();
        roles?.Invoke(catalog);
        return With(catalog, engines ?? []);
    }

    /// <summary>Uses the caller's own catalog, and ONNX Runtime unless the caller names engines.</summary>
    public static HostParts With(RoleCatalog catalog, IReadOnlyList<IEngine> engines)
    {
        foreach (var engine in engines.Where(engine => catalog.Kinds.IsFree("runtime", engine.Name)))
        {
            catalog.Kinds.Add("runtime", engine.Name, () => engine);
        }

        // Job files can then name the losses, and an agent lists them for the controller.
        foreach (var loss in engines.OfType<IOwnLosses>().SelectMany(static engine => engine.LossNames))
        {
            if (catalog.Kinds.IsFree(BuiltInKinds.Loss, loss))
            {
                catalog.Kinds.Add(BuiltInKinds.Loss, loss, () => loss);
            }
        }

        return new() { Roles = catalog, Engines = engines.Count > 0 ? engines : [new OnnxEngine()] };
    }
}

/// <summary>
/// Functions that only the operator's tool has: YAML, terminal output and plots. The tool may also run without a broker and without naming
/// workers.
/// </summary>
internal sealed record ToolParts
{
    /// <summary>Reads YAML: text, file, problems.</summary>
    public required Func<string, string, SpecProblems, SpecNode?> ReadYaml { get; init; }

    /// <summary>Takes the streams for progress and errors, and creates the display of a run; null for plain lines.</summary>
    public required Func<TextWriter, TextWriter, RunRequest, JobPlan, Func<Func<IJobObserver, Task>, Task>?> Live { get; init; }

    /// <summary>Prints the rounds of a result.</summary>
    public required Action<TextWriter, JobResult> ShowRounds { get; init; }

    /// <summary>Prints the quality of a result's model.</summary>
    public required Action<TextWriter, JobSpec, JobResult> ShowWorth { get; init; }

    /// <summary>Prints the sites of a Canoe job that have ended in a run.</summary>
    public required Action<TextWriter, JobPlan, RunRequest, IReadOnlyList<EndedSite>> ShowSites { get; init; }

    /// <summary>Saves a few maps of good parts in the folder of the results, and names them.</summary>
    public required Action<TextWriter, JobSpec, string, RunResults, CancellationToken> SaveMaps { get; init; }

    /// <summary>The plots of a result, each with a file name and an action that writes it to a path.</summary>
    public required Func<JobResult, IEnumerable<(string Name, Action<string> Write)>> Plots { get; init; }
}
