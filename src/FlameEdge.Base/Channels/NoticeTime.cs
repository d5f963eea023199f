using System.Globalization;
using System.Text;
using System.Text.Json;

namespace FlameEdge.Channels;

/// <summary>Adds the time of publishing to a notice, so that a later reader of a retained notice knows its age.</summary>
internal static class NoticeTime
{
    /// <summary>The maximum number of bytes that the time adds.</summary>
    public const int MaxBytes = 40;

    private const string Key = "time";

    /// <summary>
    /// Returns the notice with its time in UTC. Leaves it unchanged if it has a time, has no room, or is of a kind whose keys others read.
    /// </summary>
    public static ReadOnlyMemory<byte> AddTo(BulletinTopic topic, ReadOnlyMemory<byte> json, DateTimeOffset now)
    {
        // Agents report each unknown key of a configuration, and a request may be a whole job file.
        if (
            topic.Kind is BulletinKind.Config or BulletinKind.Desired
            || (topic.IsRetained && json.Length > topic.MaxBytes - MaxBytes)
            || EndOf(json.Span) is not var (end, isEmpty)
        )
        {
            return json;
        }

        var time = Encoding.ASCII.GetBytes(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{(isEmpty ? "" : ",")}\"{Key}\":\"{now.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture)}\"}}"
            )
        );
        return (byte[])[.. json.Span[..end], .. time];
    }

    // Finds the closing brace. Returns null if the JSON is not an object or already has a time.
    private static (int End, bool IsEmpty)? EndOf(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(json);
        var isEmpty = true;
        try
        {
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
            {
                return null;
            }

            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                if (reader.ValueTextEquals(Key))
                {
                    return null;
                }

                isEmpty = false;
                reader.Skip();
            }

            return ((int)reader.TokenStartIndex, isEmpty);
        }
        // InvalidOperationException means that a key holds half of a surrogate pair.
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
