using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;

namespace FlameEdge.Live.Notifying;

/// <summary>The formats of ntfy and Gotify, which have a title and a priority.</summary>
internal static class PushFormats
{
    /// <summary>Adds title, priority and link. Those in the address win, but the end of an alarm stays quiet.</summary>
    public static void AddNtfyHeaders(HttpRequestHeaders headers, Notification message, Uri address, string? link)
    {
        var given = address.Query.TrimStart('?').Split('&').Select(static pair => pair.Split('=')[0]).ToHashSet(StringComparer.Ordinal);
        if (!given.Overlaps(["title", "t", "x-title"]))
        {
            // RFC 2047. A header cannot hold every letter, and ntfy would decode a name that looks like this encoding.
            headers.Add("X-Title", $"=?UTF-8?B?{Convert.ToBase64String(Encoding.UTF8.GetBytes(TitleOf(message)))}?=");
        }

        if (link is not null && !given.Overlaps(["click", "x-click"]))
        {
            headers.Add("X-Click", link);
        }

        if (message.Urgency == Urgency.Low || !given.Overlaps(["priority", "prio", "p", "x-priority"]))
        {
            var priority = message.Urgency switch
            {
                Urgency.High => "4",
                Urgency.Usual => "3",
                _ => "2",
            };
            headers.Add("X-Priority", priority);
        }
    }

    /// <summary>Writes the members of a message of Gotify, which is plain text by default.</summary>
    public static void WriteGotify(Utf8JsonWriter json, Notification message, string words, string? link)
    {
        // The Android app is quiet from 1 to 3, and loudest from 8.
        var priority = message.Urgency switch
        {
            Urgency.High => 8,
            Urgency.Usual => 5,
            _ => 2,
        };
        json.WriteString("title", TitleOf(message));
        json.WriteString("message", words);
        json.WriteNumber("priority", priority);
        if (link is not null)
        {
            json.WritePropertyName("extras");
            json.WriteRawValue($$"""{"client::notification":{"click":{"url":"{{JsonEncodedText.Encode(link).Value}}" } } }""");
        }
    }

    private static string TitleOf(Notification message)
    {
        var what = message.State switch
        {
            Notification.Ended => message.IsEndedByTime ? "Please check" : "Ended",
            Notification.Resumed => "Alarm goes on",
            Notification.Missed => "Short alarm",
            Notification.Reminder => "Not acknowledged",
            Notification.Question => "Question",
            Notification.Summary => "Summary",
            Notification.Notice => "Notice",
            _ when message.Alarm.Kind == Notification.Test => "Test",
            _ => "Alarm",
        };
        return NotificationText.Brief($"{what}: {message.Source.Name}");
    }
}
