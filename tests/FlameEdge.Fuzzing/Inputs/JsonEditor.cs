using System.Text.Json;

namespace FlameEdge.Fuzzing.Inputs;

/// <summary>Replaces, adds and hides values of JSON texts.</summary>
internal static class JsonEditor
{
    private const int Kinds = 7;

    public static byte[] Apply(byte[] json, IEnumerable<Edit> edits, IReadOnlyList<string> words)
    {
        foreach (var edit in edits)
        {
            if (ValuesIn(json) is { Count: > 0 } values)
            {
                json = Apply(json, edit, values, words);
            }
        }

        return json;
    }

    private static byte[] Apply(byte[] json, Edit edit, List<(int Key, int Start, int End)> values, IReadOnlyList<string> words)
    {
        var (key, start, end) = values[edit.Place % values.Count];
        var other = values[edit.Word % values.Count];
        var odd = Parts.Bytes(OddValues.Json[edit.Value % OddValues.Json.Length]);
        var word = Parts.Bytes($"\"{words[edit.Word % words.Count]}\"");
        byte[] added = key < 0 ? [(byte)','] : [(byte)',', .. word, (byte)':'];
        return (edit.Kind % Kinds) switch
        {
            0 => [.. json[..start], .. odd, .. json[end..]],
            1 => [.. json[..start], .. word, .. json[end..]],
            2 => [.. json[..start], .. json[other.Start..other.End], .. json[end..]],
            3 => [.. json[..end], .. added, .. odd, .. json[end..]],
            4 => [.. json[..end], .. added, .. json[start..]],
            5 when key >= 0 => [.. json[..key], .. word, (byte)':', .. json[start..]],
            _ when end < json.Length && json[end] == ',' => [.. json[..(key < 0 ? start : key)], .. json[(end + 1)..]],
            _ => json,
        };
    }

    // Key is -1 for a value that has none.
    private static List<(int Key, int Start, int End)> ValuesIn(byte[] json)
    {
        List<(int, int, int)> values = [];
        var reader = new Utf8JsonReader(json, new() { AllowMultipleValues = true, CommentHandling = JsonCommentHandling.Skip });
        try
        {
            for (var key = -1; reader.Read(); key = reader.TokenType == JsonTokenType.PropertyName ? (int)reader.TokenStartIndex : -1)
            {
                if (reader.TokenType is not (JsonTokenType.PropertyName or JsonTokenType.EndObject or JsonTokenType.EndArray))
                {
                    var end = reader;
                    end.Skip();
                    values.Add((key, (int)reader.TokenStartIndex, (int)end.BytesConsumed));
                }
            }
        }
        catch (JsonException)
        {
            // The values before the fault can still be changed.
        }

        return values;
    }
}
