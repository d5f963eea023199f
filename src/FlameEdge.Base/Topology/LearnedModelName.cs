namespace FlameEdge.Topology;

/// <summary>
/// The name of a job's model on an agent: <c>machines</c> for the newest version, <c>machines@3fa1c0de</c> for a specific one.
/// </summary>
/// <param name="Job">The job.</param>
/// <param name="Version">The beginning of the file's SHA-256; null for the newest.</param>
internal sealed record LearnedModelName(string Job, string? Version = null)
{
    /// <summary>The maximum number of learned models that one agent uses.</summary>
    public const int Most = 8;

    private const int ShortestVersion = 8;
    private const int LongestVersion = 64;

    /// <summary>Parses a name; null if the text is not a valid name.</summary>
    public static LearnedModelName? Read(string text)
    {
        var (job, version) = text.Split('@') switch
        {
            [var name] => (name, null),
            [var name, var hash] => (name, hash),
            _ => (string.Empty, (string?)null),
        };
        return
            SafeName.IsSafe(job)
            && (version is null || (version.Length is >= ShortestVersion and <= LongestVersion && version.All(char.IsAsciiHexDigitLower)))
            ? new(job, version)
            : null;
    }

    /// <summary>True if this name refers to the version with the given hash.</summary>
    internal bool Means(string hash) => Version is null || hash.StartsWith(Version, StringComparison.Ordinal);

    /// <summary>The name of a specific version, with a shortened hash.</summary>
    public static string Of(string job, string hash) => $"{job}@{VersionOf(hash)}";

    internal static string VersionOf(string hash) => hash[..ShortestVersion];

    /// <summary>The name as it is written.</summary>
    public override string ToString() => Version is null ? Job : $"{Job}@{Version}";
}
