using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>Moments as one text, such as <c>3 3p1 7p1</c>: 3 values, their sum 3 · 2¹, the sum of their squares 7 · 2¹.</summary>
internal sealed class ExactMomentsJson : JsonConverter<ExactMoments>
{
    // A double is below 2^1024 and a multiple of 2^-1074; a trillion of them add 40 bits. Squares have twice as many.
    private const int SumBits = 1100;
    private const int SquareBits = 2200;
    private const long LargestCount = 1L << 40;
    private const int LongestText = 2000;

    public override ExactMoments Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (
            reader.TokenType != JsonTokenType.String
            || reader.ValueSpan.Length > LongestText
            || reader.GetString()?.Split(' ') is not [var count, var sum, var squares]
        ) // GetString never returns null for a string token.
        {
            throw new JsonException("the moments must be a text of three numbers.");
        }

        try
        {
            var moments = new ExactMoments(
                long.Parse(count, NumberStyles.None, CultureInfo.InvariantCulture),
                Dyadic.Parse(sum, SumBits),
                Dyadic.Parse(squares, SquareBits)
            );

            // For real values, n Σx² − (Σx)² is never negative (Cauchy-Schwarz inequality).
            return
                moments.Count <= LargestCount
                && ((moments.Squares * moments.Count) - (moments.Sum * moments.Sum)).Mantissa.Sign >= 0
                && (moments.Count > 0 || moments.Squares == default)
                ? moments
                : throw new FormatException("no values have such sums");
        }
        catch (Exception error) when (error is FormatException or OverflowException)
        {
            throw new JsonException($"moments cannot be read: {error.Message}", error);
        }
    }

    public override void Write(Utf8JsonWriter writer, ExactMoments value, JsonSerializerOptions options) =>
        writer.WriteStringValue(string.Create(CultureInfo.InvariantCulture, $"{value.Count} {value.Sum} {value.Squares}"));
}
