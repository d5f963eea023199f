using System.Buffers;
using System.Net.Http.Headers;
using System.Text.Json;

namespace FlameEdge.Live.Notifying;

/// <summary>Formats a message for a webhook service. Names of devices, values and classes stay plain text in every format.</summary>
internal static class WebhookBody
{
    public const string Json = "json";
    public const string Text = "text";
    public const string Slack = "slack";
    public const string Teams = "teams";

    /// <summary>The values of the key <c>format</c>.</summary>
    public static IReadOnlyList<string> Formats { get; } = [Json, Text, Slack, Teams];

    /// <summary>The body of the request, with its media type.</summary>
    public static HttpContent Of(string format, Notification message, DateTimeOffset now)
    {
        var words = NotificationText.Of(message, now);
        return format switch
        {
            Text => new StringContent(words),
            Slack => JsonOf(json => WriteSlack(json, words)),
            Teams => JsonOf(json => WriteTeams(json, words)),
            _ => JsonOf(json => WriteAlarm(json, message, words)),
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

    private static void WriteAlarm(Utf8JsonWriter json, Notification message, string words)
    {
        json.WriteString("agent", message.Source.Agent);
        if (message.Source.Dataset is { } dataset)
        {
            json.WriteString("dataset", dataset);
            json.WriteString("device", message.Source.Device);
        }

        json.WriteString("state", message.State);
        using var alarm = JsonSerializer.SerializeToDocument(message.Alarm, LiveJson.Default.LiveAlarm);
        foreach (var member in alarm.RootElement.EnumerateObject())
        {
            member.WriteTo(json);
        }

        if (message.Reason is { } reason)
        {
            json.WriteString("reason", reason);
        }

        json.WriteString("message", words);
        json.WriteString("messageId", message.Id);
        json.WriteNumber("skipped", message.Skipped);
    }

    // Escapes '<', which begins mentions and links. The channel shows the block, and a phone shows the outer text.
    private static void WriteSlack(Utf8JsonWriter json, string words)
    {
        var text = words
            .Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
        json.WriteString("text", text);
        json.WriteBoolean("mrkdwn", false);
        json.WriteBoolean("unfurl_links", false);
        json.WriteBoolean("unfurl_media", false);
        json.WritePropertyName("blocks");
        json.WriteRawValue($$$"""[{"type":"section","text":{"type":"plain_text","emoji":false,"text":"{{{Encode(text)}}}"}}]""");
    }

    // A TextRun has no Markdown, unlike a TextBlock. Both replace functions in double braces, such as DATE.
    private static void WriteTeams(Utf8JsonWriter json, string words)
    {
        var blocks = words
            .Replace("{{", "{ { ", StringComparison.Ordinal)
            .Split('\n')
            .Select(static line => $$"""{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"{{Encode(line)}}"}]}""");
        const string Schema = "http://adaptivecards.io/schemas/adaptive-card.json";
        var card = $$"""{"$schema":"{{Schema}}","type":"AdaptiveCard","version":"1.2","body":[{{string.Join(',', blocks)}}]}""";
        json.WriteString("type", "message");
        json.WritePropertyName("attachments");
        json.WriteRawValue($$"""[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{{card}} }]""");
    }

    private static string Encode(string text) => JsonEncodedText.Encode(text).Value;
}
