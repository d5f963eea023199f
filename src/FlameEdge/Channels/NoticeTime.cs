using System.Globalization;
using System.Text;
using System.Text.Json;

namespace FlameEdge.Channels;

/// <summary>Writes into a notice when it was posted. Whoever reads a retained one long afterwards can tell how old it is.</summary>
internal static class NoticeTime
{
    /// <summary>Most bytes that it adds.</summary>
    public const int MostBytes = 40;

    private const string Key = "time";

    /// <summary>The notice with its time in UTC; unchanged where it has one, where there is no room, or where others than our programs read it by its keys.</summary>
    public static ReadOnlyMemory<byte> AddTo(BulletinTopic topic, ReadOnlyMemory<byte> json, DateTimeOffset now)
    {
        // Devices report each unknown key of a configuration, and a request may be a whole job file.
        if (
            topic.Kind is BulletinKind.Config or BulletinKind.Desired
            || (topic.IsRetained && json.Length > topic.MostBytes - MostBytes)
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

    // Where its last brace is; null where it is no object, or has a time.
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
        catch (Exception error) when (error is JsonException or InvalidOperationException) // The second for half a character in a key.
        {
            return null;
        }
    }
}
