using System.Text.Json;
using System.Text.RegularExpressions;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile;

/// <summary>
/// Writes a job's resolved tree as JSON that describes the same job. Omits comments and parameters, because nothing refers to them any
/// more.
/// </summary>
internal static partial class SpecJson
{
    /// <summary>Writes a whole job.</summary>
    public static void Write(JsonText text, SpecNode root) => Write(text, root, isRoot: true);

    /// <summary>Escapes a text, so that the job reader treats no part of it as a parameter.</summary>
    public static string Escaped(string text) => Parameter().Replace(text, match => $"${match.Value}");

    private static void Write(JsonText text, SpecNode node, bool isRoot, bool isRounds = false)
    {
        switch (node)
        {
            case SpecMapping mapping:
                text.Json.WriteStartObject();
                foreach (
                    var (key, value) in mapping.Entries.Where(entry =>
                        !SpecMapping.IsComment(entry.Key.Text)
                        && !(isRoot && entry.Key.Text == "parameters")
                        && !(isRounds && entry.Key.Text == EarlyStopKey.Name)
                    )
                )
                {
                    text.Json.WritePropertyName(key.Text);
                    Write(text, value, isRoot: false, isRounds: isRoot && key.Text == "rounds");
                    text.Drain();
                }

                if (isRounds && (mapping[EarlyStopKey.Name] ?? mapping[EarlyStopKey.Sent]) is { } earlyStop)
                {
                    text.Json.WritePropertyName(EarlyStopKey.Sent);
                    Write(text, earlyStop, isRoot: false);
                }

                text.Json.WriteEndObject();
                break;
            case SpecSequence sequence:
                text.Json.WriteStartArray();
                foreach (var item in sequence.Items)
                {
                    Write(text, item, isRoot: false);
                    text.Drain();
                }

                text.Json.WriteEndArray();
                break;
            case SpecScalar scalar:
                Write(text.Json, scalar);
                break;
        }
    }

    private static void Write(Utf8JsonWriter json, SpecScalar scalar)
    {
        if (scalar.IsNull)
        {
            json.WriteNullValue();
        }
        else if (!scalar.IsQuoted && Plain().IsMatch(scalar.Text))
        {
            json.WriteRawValue(scalar.Text);
        }
        else
        {
            // Parameters are already resolved. Text that still looks like one is literal and must be escaped for the next reader.
            json.WriteStringValue(Escaped(scalar.Text));
        }
    }

    /// <summary>Matches the values that JSON writes without quotes.</summary>
    [GeneratedRegex(@"^(true|false|-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?)\z", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Plain();

    [GeneratedRegex(@"\$\{[^}]*\}", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Parameter();
}
