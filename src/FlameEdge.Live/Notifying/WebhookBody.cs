using System.Buffers;
using System.Net.Http.Headers;
using System.Text.Json;
using FlameEdge.Channels;

namespace FlameEdge.Live.Notifying;

/// <summary>Formats a message for a webhook service. Names of devices, values and classes stay plain text in every format.</summary>
internal static class WebhookBody
{
    public const string Json = "json";
    public const string Text = "text";
    public const string Slack = "slack";
    public const string Teams = "teams";
    public const string Ntfy = "ntfy";
    public const string Discord = "discord";
    public const string Gotify = "gotify";

    private const string LinkTitle = "Open the dashboard";

    // Their limits, less the mark that shows a cut.
    private const int LongestAtSlack = 3000 - 1;
    private const int LongestAtDiscord = 2000 - 1;

    /// <summary>The values of the key <c>format</c>.</summary>
    public static IReadOnlyList<string> Formats { get; } = [Json, Text, Slack, Teams, Ntfy, Discord, Gotify];

    /// <summary>The body of the request, with its media type.</summary>
    /// <param name="link">The link to the page; null for none. ntfy gets it in a header.</param>
    public static HttpContent Of(string format, Notification message, DateTimeOffset now, string? link = null)
    {
        var words = NotificationText.Of(message, now);
        return format switch
        {
            Text when link is not null => new StringContent($"{words}\n{link}"),
            Text or Ntfy => new StringContent(words),
            Discord => JsonOf(json => WriteDiscord(json, words, link)),
            Gotify => JsonOf(json => PushFormats.WriteGotify(json, message, words, link)),
            Slack => JsonOf(json => WriteSlack(json, words, link)),
            Teams => JsonOf(json => WriteTeams(json, words, link)),
            _ => JsonOf(json => WriteAlarm(json, message, words, link)),
        };
    }

    private static ByteArrayContent JsonOf(Action<Utf8JsonWriter> writeMembers)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            writeMembers(json);
            json.WriteEndObject();
        }

        var content = new ByteArrayContent(buffer.WrittenSpan.ToArray());
        content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        return content;
    }

    private static void WriteAlarm(Utf8JsonWriter json, Notification message, string words, string? link)
    {
        json.WriteString("agent", message.Source.Agent);
        if (message.Source.Dataset is { } dataset)
        {
            json.WriteString("dataset", dataset);
            json.WriteString("device", message.Source.Device);
        }

        if (message.Source.Job is { } job)
        {
            json.WriteString("job", job);
        }

        if (message.Source.Place is { } place)
        {
            json.WriteString("place", place);
        }

        json.WriteString("state", message.State);
        using var alarm = JsonSerializer.SerializeToDocument(message.Alarm, LiveJson.Default.LiveAlarm);
        foreach (var member in alarm.RootElement.EnumerateObject())
        {
            member.WriteTo(json);
        }

        if (message.Incident is { } incident)
        {
            json.WritePropertyName("incident");
            JsonSerializer.Serialize(json, incident, LiveJson.Default.LiveIncident);
        }

        if (message.Reason is { } reason)
        {
            json.WriteString("reason", reason);
        }

        if (link is not null)
        {
            json.WriteString("link", link);
        }

        json.WriteString("message", words);
        json.WriteString("messageId", message.Id);
        json.WriteNumber("skipped", message.Skipped);
    }

    // Escapes '<', which begins mentions and links. The channel shows the block, and a phone shows the outer text.
    private static void WriteSlack(Utf8JsonWriter json, string words, string? link)
    {
        var text = words
            .Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
        text = RetainedForm.Cut(text, LongestAtSlack) ?? string.Empty;
        json.WriteString("text", text);
        json.WriteBoolean("mrkdwn", false);
        json.WriteBoolean("unfurl_links", false);
        json.WriteBoolean("unfurl_media", false);
        var target = link?.Replace("&", "&amp;", StringComparison.Ordinal);
        var last = target is null
            ? string.Empty
            : $$$""",{"type":"section","text":{"type":"mrkdwn","verbatim":true,"text":"<{{{Encode(target)}}}|{{{LinkTitle}}}>"}}""";
        json.WritePropertyName("blocks");
        json.WriteRawValue($$$"""[{"type":"section","text":{"type":"plain_text","emoji":false,"text":"{{{Encode(text)}}}"}}{{{last}}}]""");
    }

    // Discord has no plain text. A backslash takes the meaning from the marks of Markdown, mentions, emoji and links.
    private static void WriteDiscord(Utf8JsonWriter json, string words, string? link)
    {
        const string Marks = @"\*_~`|<>#-+[]()@:./";
        const int SuppressEmbeds = 4;
        var text = string.Concat(
            words.Select(static letter => Marks.Contains(letter, StringComparison.Ordinal) ? $@"\{letter}" : $"{letter}")
        );
        var last = link is null ? string.Empty : $"\n<{link}>";
        json.WriteString("content", RetainedForm.Cut(text, LongestAtDiscord - last.Length) + last);
        json.WriteNumber("flags", SuppressEmbeds);
        json.WritePropertyName("allowed_mentions");
        json.WriteRawValue("""{"parse":[]}""");
    }

    // A TextRun has no Markdown, unlike a TextBlock. Both replace functions in double braces, such as DATE.
    private static void WriteTeams(Utf8JsonWriter json, string words, string? link)
    {
        var blocks = words
            .Replace("{{", "{ { ", StringComparison.Ordinal)
            .Split('\n')
            .Select(static line => $$"""{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"{{Encode(line)}}"}]}""");
        const string Schema = "http://adaptivecards.io/schemas/adaptive-card.json";
        var body = string.Join(',', blocks);
        var actions = link is null
            ? string.Empty
            : $$""","actions":[{"type":"Action.OpenUrl","title":"{{LinkTitle}}","url":"{{Encode(link)}}"}]""";
        var card = $$"""{"$schema":"{{Schema}}","type":"AdaptiveCard","version":"1.2","body":[{{body}}]{{actions}}""" + "}";
        json.WriteString("type", "message");
        json.WritePropertyName("attachments");
        json.WriteRawValue($$"""[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{{card}} }]""");
    }

    private static string Encode(string text) => JsonEncodedText.Encode(text).Value;
}
