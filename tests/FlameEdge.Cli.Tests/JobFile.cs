using FlameEdge.Agent.Reading;
using FlameEdge.JobFile;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

/// <summary>Reads a job as the command-line tool does.</summary>
internal static class JobFile
{
    private static readonly JobSource s_source = new(YamlSpecReader.Read);

    public static JobReading Read(string path, IReadOnlyList<string> sets, IReadOnlySet<string>? programs) =>
        s_source.Read(path, sets, programs, rolesHere: null);
}
