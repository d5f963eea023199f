using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Notifying;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Reads the key <c>notify</c>. Its error messages never quote a value, because the value may be a secret webhook address.
/// </summary>
internal static class NotifyKey
{
    public const string Name = "notify";
    public const string UrlFile = "urlFile";
    public const string Format = "format";
    public const string Questions = "questions";
    public const string RepeatAfter = "repeatAfter";
    public const string Off = "off";
    public const string RepeatTimes = $"a time from 1m to 7d, such as 30m, or {Off}";

    // The status of every webhook must fit into the agent's birth message.
    public const int MaxWebhooks = 4;

    /// <summary>Puts the webhooks into the settings.</summary>
    public static void Read(FieldValue value, AgentSettings to)
    {
        var wanted = $$"""a list of at most {{MaxWebhooks}} webhooks; write one such as [{ "urlFile": "notify-url" }]""";
        var items = value.Node is SpecSequence { Items.Count: > MaxWebhooks } ? value.Refuse<FieldValue[]>(wanted) : value.Items(wanted);
        var webhooks = new List<WebhookSettings>();
        foreach (var item in items ?? [])
        {
            if (Open(item, UrlFile, Format, Questions, RepeatAfter) is not var (fields, name, path))
            {
                continue;
            }

            if (webhooks.Exists(webhook => webhook.UrlFile == path))
            {
                fields.Report(item.Node, UrlFile, "an earlier webhook has the same file; remove one");
            }

            webhooks.Add(
                new(path, fields.Given(Format)?.OneOf(WebhookBody.Formats))
                {
                    Name = name,
                    SendsQuestions = fields.Given(Questions)?.Flag() ?? false,
                    RepeatAfter = fields.Is(RepeatAfter, Off) ? null : TimeOf(fields.Given(RepeatAfter), IsRepeatTime, RepeatTimes),
                }
            );
        }

        to.Notify = value.Owner.Problems.IsEmpty ? webhooks : [];
    }

    /// <summary>True for one of <see cref="RepeatTimes"/>, apart from <see cref="Off"/>.</summary>
    public static bool IsRepeatTime(TimeSpan time) => time >= TimeSpan.FromMinutes(1) && time <= TimeSpan.FromDays(7);

    /// <summary>Opens a webhook or the heartbeat, whose keys may have any case; null if it names no file.</summary>
    /// <returns>The keys, the file as it is written, and its full path.</returns>
    public static (Fields Fields, string Name, string Path)? Open(FieldValue value, params string[] keys)
    {
        const string Secret = "the address is a secret and belongs in that file";
        var node = value.Node is SpecMapping given
            ? new SpecMapping(given.Position, given.Entries) { KeyComparer = StringComparer.OrdinalIgnoreCase }
            : value.Node;
        if ((value with { Node = node }).Mapping(keys, $"a mapping with '{UrlFile}'; {Secret}") is not { } fields)
        {
            return null;
        }

        var file = fields.Given(UrlFile) ?? new(fields, UrlFile, node);
        if (file.Text($"the path of a file; {Secret}", IsPath) is not { } name)
        {
            return null;
        }

        // A relative path is relative to the configuration file, so that both files can be copied together.
        var place = file.Node.Position.File;
        var folder = Path.IsPathFullyQualified(place) ? Path.GetDirectoryName(place) ?? string.Empty : string.Empty;
        return (fields, name, Path.GetFullPath(Path.Combine(folder, HomeFolder.Resolve(name, folder))));
    }

    /// <summary>Reads a time whose unit may be in capitals.</summary>
    public static TimeSpan? TimeOf(FieldValue? value, Func<TimeSpan, bool> isFit, string wanted)
    {
        if (value?.Node is SpecScalar scalar)
        {
            scalar.Text = scalar.Text.ToLowerInvariant();
        }

        return value?.Duration(isFit, wanted);
    }

    private static bool IsPath(string text) =>
        text.Length > 0 && !WebhookSettings.IsAddress(text) && !text.Contains('\0', StringComparison.Ordinal);
}
