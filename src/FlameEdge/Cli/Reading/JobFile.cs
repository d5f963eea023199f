using System.ComponentModel;
using FlameEdge.Agent.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Reading;

/// <summary>
/// Reads a job as the command-line tool does, from a YAML or JSON file, a folder with <c>job.yaml</c>, or a folder in Flame's format.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class JobFile
{
    private static readonly JobSource s_source = new(YamlSpecReader.Read);

    /// <summary>Reads, checks and expands a job. Errors in the job never throw; the result lists them.</summary>
    /// <param name="path">
    /// A job file, a folder that holds <c>job.yaml</c>, <c>job.yml</c> or <c>job.json</c>, or a folder in Flame's format.
    /// </param>
    /// <param name="sets">Overrides, each <c>name=value</c>.</param>
    /// <param name="programs">The available programs, if the job is to run; null if it is only expanded.</param>
    /// <param name="rolesHere">
    /// The roles whose workers run in this process. Only their programs must be available. Null for all roles.
    /// </param>
    public static JobReading Read(
        string path,
        IReadOnlyList<string> sets,
        IReadOnlySet<string>? programs,
        IReadOnlySet<RoleName>? rolesHere = null
    ) => s_source.Read(path, sets, programs, rolesHere);
}
