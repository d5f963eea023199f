using FlameEdge.Live.Notifying;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Reads the key <c>notify</c>. Its error messages never quote a value, because the value may be a secret webhook address.
/// </summary>
internal static class NotifyKey
{
    public const string Name = "notify";

    // The status of every webhook must fit into the agent's birth message.
    private const int MaxWebhooks = 4;
    private const string UrlFile = "urlFile";
    private const string Format = "format";
    private const string Example = """such as [{ "urlFile": "notify-url" }]""";

    /// <summary>Puts the webhooks into the settings. Returns the fault, or null.</summary>
    public static string? Apply(string _, SpecNode node, AgentSettings to)
    {
        if (node is not SpecSequence list || list.Items.Count > MaxWebhooks)
        {
            return $"is not valid, but must be a list of at most {MaxWebhooks} webhooks; write one {Example}";
        }

        var webhooks = new List<WebhookSettings>();
        foreach (var item in list.Items)
        {
            if (Read(item, webhooks) is { } fault)
            {
                return $"is not valid: webhook {webhooks.Count + 1} {fault}";
            }
        }

        to.Notify = webhooks;
        return null;
    }

    private static string? Read(SpecNode item, List<WebhookSettings> webhooks)
    {
        var entries = (item as SpecMapping)?.Entries.Where(static entry => !SpecMapping.IsComment(entry.Key.Text)).ToList() ?? [];
        if (
            Find(UrlFile) is not SpecScalar { IsNull: false, Text: { Length: > 0 } path } file
            || WebhookSettings.IsAddress(path)
            || path.Contains('\0', StringComparison.Ordinal)
        )
        {
            return $"needs '{UrlFile}' with the path of a file; the address is a secret and belongs in that file";
        }

        var format = Find(Format) is { } given ? (given as SpecScalar)?.Text.ToLowerInvariant() ?? string.Empty : null;
        if (format is not null && !WebhookBody.Formats.Contains(format))
        {
            return $"has an unknown '{Format}'; write one of {string.Join(", ", WebhookBody.Formats)}, or leave it out";
        }

        if (entries.Count > (format is null ? 1 : 2))
        {
            return $"has an unknown key; its keys are '{UrlFile}' and '{Format}'";
        }

        var whole = WholePathOf(path, file.Position);
        if (webhooks.Exists(webhook => webhook.UrlFile == whole))
        {
            return "has the same file as an earlier one; remove it";
        }

        webhooks.Add(new(whole, format) { Name = path });
        return null;

        // In .NET's configuration, keys may have any case.
        SpecNode? Find(string key) =>
            entries
                .Where(entry => entry.Key.Text.Equals(key, StringComparison.OrdinalIgnoreCase))
                .Select(static entry => entry.Value)
                .FirstOrDefault();
    }

    // A relative path is relative to the configuration file, so that both files can be copied together.
    private static string WholePathOf(string path, SpecPosition position)
    {
        var folder = Path.IsPathFullyQualified(position.File) ? Path.GetDirectoryName(position.File) ?? string.Empty : string.Empty;
        return Path.GetFullPath(Path.Combine(folder, HomeFolder.Resolve(path, folder)));
    }
}
