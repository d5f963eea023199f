using System.Diagnostics.CodeAnalysis;
using FlameEdge.Agent.Reading;
using FlameEdge.Diagnostics;
using FlameEdge.FromCode;
using FlameEdge.Hosting;
using FlameEdge.JobFile;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge;

/// <summary>
/// How <see cref="FlameEdgeJob"/> runs a job. Methods such as <c>AddRobustRule</c> and <c>AddSelector</c> add kinds of your own.
/// </summary>
public sealed class FlameEdgeJobOptions : IKindOwner
{
    private readonly NamedDatasets _datasets = new();

    /// <summary>Folder for the results and the state of the run; null for a temporary one that is deleted with the result.</summary>
    public string? Folder { get; set; }

    /// <summary>True to continue the run that was interrupted in <see cref="Folder"/>.</summary>
    public bool Resume { get; set; }

    /// <summary>The broker over which workers exchange models; null to keep everything in this process, without a port.</summary>
    public MqttOptions? Mqtt { get; set; }

    /// <summary>
    /// True to simulate thousands of workers. Updates are not stored, so a resumed run repeats its round. The model is the same, bit for
    /// bit. <see cref="Mqtt"/> must be null.
    /// </summary>
    public bool Simulate { get; set; }

    /// <summary>The workers that run here, such as <c>trainer_0</c>, while others run elsewhere; empty for all.</summary>
    public IList<string> Workers { get; } = [];

    /// <summary>The programs that roles can name. Add your own.</summary>
    public RoleCatalog Roles { get; } = StandardRoles.Catalog();

    /// <summary>Selectors, robust rules, optimizers and formats of your own.</summary>
    public KindCatalog Kinds => Roles.Kinds;

    /// <summary>The engines that train models, in order of preference; empty for ONNX Runtime.</summary>
    public IList<IEngine> Engines { get; } = [];

    /// <summary>Values that replace those of the job file, by their paths: <c>["rounds.count"] = "5"</c>.</summary>
    public IDictionary<string, string> Overrides { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The logger factory; null for no logs.</summary>
    public ILoggerFactory? Loggers { get; set; }

    /// <summary>Clock and timers.</summary>
    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>The roles and engines of the run.</summary>
    internal HostParts Parts => HostParts.With(Roles, [.. Engines]);

    /// <summary>
    /// Gives the job a table that your code reads. The job refers to it as a fleet's job refers to data on board: by its name under
    /// <c>datasets</c>, or with <c>onBoard</c>.
    /// </summary>
    /// <typeparam name="TRow">A type with a public property for each column, or a dictionary of values by column name.</typeparam>
    /// <param name="name">The dataset's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="label">The column to predict. It holds classes, or measured values for a job with <c>predict: number</c>.</param>
    /// <param name="rows">All rows, oldest first. Each run enumerates them once, and one dataset after the other.</param>
    /// <param name="configure">Chooses the columns.</param>
    /// <returns>These options.</returns>
    /// <exception cref="ArgumentException">The name is taken or not valid, or an option is not valid.</exception>
    public FlameEdgeJobOptions AddRows<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(
        string name,
        string label,
        IAsyncEnumerable<TRow> rows,
        Action<RowsOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(rows);
        _datasets.AddRows(name, label, _ => rows, configure);
        return this;
    }

    /// <summary>The workers of a job, with the rows of <see cref="AddRows"/>.</summary>
    /// <exception cref="TopologyException">The job and these rows do not fit together.</exception>
    internal JobPlan PlanOf(JobSpec job) => Expansion.Expand(JobRows.Bind(job, _datasets));

    /// <summary>Reads the job file at <paramref name="path"/> for these options' roles and kinds.</summary>
    internal JobReading Read(string path, IReadOnlyList<string> settings, string? encoding)
    {
        var parts = Parts; // The job file can name these engines too.
        return new JobSource(YamlSpecReader.Read, Kinds).Read(
            path,
            settings,
            parts.Roles.Names,
            ChosenWorkers.RolesOf([.. Workers]),
            encoding
        );
    }

    /// <summary>The workers of a job file, with the rows of <see cref="AddRows"/>.</summary>
    /// <exception cref="TopologyException">The job is invalid.</exception>
    internal JobPlan PlanOf(JobReading reading)
    {
        var plan = reading.Plan ?? throw new TopologyException(string.Join('\n', reading.Found.All));
        if (_datasets.All.Count == 0)
        {
            return plan;
        }

        if (reading.Text is null || JobRows.Fill(reading.Text, _datasets) is not { } filled)
        {
            return PlanOf(plan.Job);
        }

        var problems = new SpecProblems();
        var folder = Path.GetDirectoryName(reading.File)!; // A text comes from a file, which has a folder.
        return PlanOf(
            JobReader.Read(filled, folder, [], Parts.Roles.Names, Kinds, problems, ChosenWorkers.RolesOf([.. Workers]))
                ?? throw new TopologyException(string.Join('\n', problems.All))
        );
    }
}
