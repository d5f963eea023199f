using FlameEdge.Live.Notifying;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>The keys of a webhook or of the heartbeat. No fault quotes a value, because the value may be a secret address.</summary>
internal sealed class AddressEntry(SpecNode node)
{
    public const string UrlFile = "urlFile";

    private IEnumerable<(string Key, SpecNode Value)> Entries =>
        from entry in (node as SpecMapping)?.Entries ?? []
        where !SpecMapping.IsComment(entry.Key.Text)
        select (entry.Key.Text, entry.Value);

    /// <summary>The file as it is written, and its full path; null without a usable one.</summary>
    public (string Name, string Path)? File() =>
        Find(UrlFile) is SpecScalar { IsNull: false, Text: { Length: > 0 } path } file
        && !WebhookSettings.IsAddress(path)
        && !path.Contains('\0', StringComparison.Ordinal)
            ? (path, WholePathOf(path, file.Position))
            : null;

    /// <summary>A key's value in lower case; null without the key.</summary>
    public string? Word(string key) => Find(key) is { } given ? (given as SpecScalar)?.Text.ToLowerInvariant() ?? string.Empty : null;

    /// <summary>The fault if there are other keys than these; else null.</summary>
    public string? OtherThan(params string[] keys) =>
        Entries.Count() > keys.Count(key => Find(key) is not null) ? $"has an unknown key; its keys are {string.Join(", ", keys)}" : null;

    // In .NET's configuration, keys may have any case.
    private SpecNode? Find(string key) => Entries.FirstOrDefault(entry => entry.Key.Equals(key, StringComparison.OrdinalIgnoreCase)).Value;

    // A relative path is relative to the configuration file, so that both files can be copied together.
    private static string WholePathOf(string path, SpecPosition position)
    {
        var folder = Path.IsPathFullyQualified(position.File) ? Path.GetDirectoryName(position.File) ?? string.Empty : string.Empty;
        return Path.GetFullPath(Path.Combine(folder, HomeFolder.Resolve(path, folder)));
    }
}
