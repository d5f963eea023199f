using FlameEdge.Agent.Reading;
using FlameEdge.Cli.Reading;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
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

    /// <summary>Reads the job file at <paramref name="path"/> with these options.</summary>
    /// <exception cref="TopologyException">The job is invalid.</exception>
    internal JobPlan Read(string path)
    {
        var parts = Parts; // The job file can name these engines too.
        var reading = new JobSource(YamlSpecReader.Read, Kinds).Read(
            path,
            [.. Overrides.Select(static value => $"{value.Key}={value.Value}")],
            parts.Roles.Names,
            ChosenWorkers.RolesOf([.. Workers])
        );
        return reading.Plan ?? throw new TopologyException(string.Join('\n', reading.Found.All));
    }
}
