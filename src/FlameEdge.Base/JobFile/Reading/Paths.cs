using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Paths inside a job file are relative to its folder.</summary>
internal static class Paths
{
    public static string Resolve(SpecNode at, string path, string folder, SpecProblems problems)
    {
        if (path.Length == 0 || path.Contains('\0', StringComparison.Ordinal))
        {
            problems.Add(at, "this path is empty or contains a null character; name a file");
            return "";
        }

        var full = Path.GetFullPath(Path.Combine(folder, HomeFolder.Resolve(path, folder)));
        (at as SpecScalar)?.FullPath = full;
        return full;
    }
}
