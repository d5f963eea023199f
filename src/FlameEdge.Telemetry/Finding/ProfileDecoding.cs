using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding;

/// <summary>
/// Applies the <c>decode</c> of a profile to the values of a search, so that they are judged as the agent will read them.
/// </summary>
internal static class ProfileDecoding
{
    // Longer process data hold several values, whose bits only the sensor's manual tells.
    private const int MostDigits = 4;

    /// <summary>Decodes the readings in place. Returns the fields that are hexadecimal, and too long to be one value.</summary>
    public static HashSet<string> Apply(ProductRule? rule, List<List<SeenValue>> readings)
    {
        HashSet<string> unread = new(StringComparer.Ordinal);
        var names = rule is { Decode.Count: > 0 } ? readings.SelectMany(static reading => reading).Select(static value => value.Name) : [];
        foreach (var name in names.Distinct(StringComparer.Ordinal).Take(SeenValue.MaxCount).ToList())
        {
            if (rule?.DecodingOf(name)?.Deserialize(TelemetryJson.Default.TelemetryDecoding) is not { } settings)
            {
                continue;
            }

            var decoder = new FieldDecoder(settings);
            foreach (
                var (reading, at) in readings
                    .Select(one => (one, one.FindIndex(value => value.Name == name)))
                    .Where(static one => one.Item2 >= 0)
            )
            {
                var text = reading[at].Text;
                unread.UnionWith(settings is { Hex: true, Bits: [] } && HexText.DigitsOf(text)?.Length > MostDigits ? [name] : []);
                reading[at] = reading[at] with { Text = string.Empty, Number = decoder.Read(text) ?? double.NaN };
            }
        }

        return unread;
    }
}
