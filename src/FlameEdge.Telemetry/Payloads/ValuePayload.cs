using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads the messages of a topic that carries one field: <c>21.5</c>, <c>ON</c>, or a JSON object with the field in it.</summary>
/// <param name="field">The field.</param>
/// <param name="isAlone">
/// True if no other field shares the topic. <c>{"value":21.5}</c> is then also accepted as this field's value.
/// </param>
/// <param name="states">Gives codes to texts if the field is a state; otherwise null.</param>
/// <param name="marks">Judges marks of quality.</param>
internal sealed class ValuePayload(TelemetrySettings settings, string field, bool isAlone, MessageStates? states, QualityMarks marks)
{
    private const int LongestNumber = 64;
    private static readonly JsonReaderOptions s_bounds = new() { MaxDepth = 16, AllowTrailingCommas = true };
    private readonly JsonPath _path = new(FieldDecoder.PathOf(settings, field));
    private readonly FieldDecoder? _decoder = FieldDecoder.Of(settings, field);

    /// <summary>Reads the value. Returns NaN for a missing value, and null if the payload is not a value.</summary>
    public double? Read(ReadOnlySpan<byte> payload)
    {
        if (payload[0] == (byte)'{')
        {
            return InObject(payload);
        }

        if (_decoder is not null)
        {
            return Decoded(Encoding.UTF8.GetString(payload).Trim('"'));
        }

        if (states is not null)
        {
            return states.CodeOf(Encoding.UTF8.GetString(payload));
        }

        return payload.Length <= LongestNumber ? ReadingValue.Of(Encoding.UTF8.GetString(payload).Trim('"')) : null;
    }

    /// <summary>The error text for a payload that is not a value.</summary>
    public string Fault(ReadOnlySpan<byte> payload) =>
        $"{ReceivedText.Quote(payload)} arrived for field '{field}', which is neither a number nor an object with '{field}'; {ReadingValue.Remedy}";

    private double? Decoded(string text) => _decoder?.Read(text) is { } number ? states?.CodeOf(number) ?? number : null;

    private double? InObject(ReadOnlySpan<byte> payload)
    {
        try
        {
            var reader = new Utf8JsonReader(payload, s_bounds);
            using var document = JsonDocument.ParseValue(ref reader);
            var found = _path.Locate(document.RootElement) ?? (isAlone ? new JsonHit(document.RootElement) : null);
            return found?.Unwrapped switch
            {
                null => null,
                { Quality: var quality } when marks.IsBad(quality) => double.NaN,
                { Element: var value } when _decoder is not null => Decoded(value.ToString()),
                { Element.ValueKind: not JsonValueKind.Object } when states is not null => states.CodeOf(
                    StateText.Of(found.Value.Inner.Element)
                ),
                { Element: var value } => ReadingValue.Of(value),
            };
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // Invalid UTF-8 in a name throws InvalidOperationException or DecoderFallbackException.
            return null;
        }
    }
}
