using FlameEdge.Live.Notifying;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Reads the key <c>notify</c>. Its error messages never quote a value, because the value may be a secret webhook address.
/// </summary>
internal static class NotifyKey
{
    public const string Name = "notify";
    public const string Format = "format";
    public const string Questions = "questions";
    public const string RepeatAfter = "repeatAfter";
    public const string Off = "off";
    public const string RepeatTimes = $"a time from 1m to 7d, such as 30m, or {Off}";

    // The status of every webhook must fit into the agent's birth message.
    public const int MaxWebhooks = 4;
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
            if (Read(new(item), webhooks) is { } fault)
            {
                return $"is not valid: webhook {webhooks.Count + 1} {fault}";
            }
        }

        to.Notify = webhooks;
        return null;
    }

    /// <summary>Reads a value of <see cref="RepeatAfter"/>; null if it is not one of <see cref="RepeatTimes"/>.</summary>
    public static TimeSpan? RepeatTimeOf(string? text) =>
        Durations.TryParse(text ?? string.Empty, out var time) && time >= TimeSpan.FromMinutes(1) && time <= TimeSpan.FromDays(7)
            ? time
            : null;

    private static string? Read(AddressEntry entry, List<WebhookSettings> webhooks)
    {
        if (entry.File() is not { } file)
        {
            return $"needs '{AddressEntry.UrlFile}' with the path of a file; the address is a secret and belongs in that file";
        }

        if (FaultOf(entry) is { } fault)
        {
            return fault;
        }

        if (webhooks.Exists(webhook => webhook.UrlFile == file.Path))
        {
            return "has the same file as an earlier one; remove it";
        }

        webhooks.Add(
            new(file.Path, entry.Word(Format))
            {
                Name = file.Name,
                SendsQuestions = entry.Word(Questions) == "true",
                RepeatAfter = RepeatTimeOf(entry.Word(RepeatAfter)),
            }
        );
        return null;
    }

    private static string? FaultOf(AddressEntry entry) =>
        entry.Word(Format) is { } format && !WebhookBody.Formats.Contains(format)
            ? $"has an unknown '{Format}'; write one of {string.Join(", ", WebhookBody.Formats)}, or leave it out"
        : entry.Word(Questions) is not (null or "true" or "false") ? $"has a wrong '{Questions}'; write true or false"
        : entry.Word(RepeatAfter) is { } time and not Off && RepeatTimeOf(time) is null
            ? $"has a wrong '{RepeatAfter}'; write {RepeatTimes}"
        : entry.OtherThan(AddressEntry.UrlFile, Format, Questions, RepeatAfter);
}
