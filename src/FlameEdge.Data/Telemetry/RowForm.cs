using System.IO.Hashing;
using System.Text;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>The meaning of a row's values.</summary>
/// <param name="Values">The names of the values.</param>
/// <param name="Sampling">How windows are cut. Values of differently cut windows are not comparable.</param>
internal sealed record RowForm(string[] Values, string Sampling)
{
    /// <summary>The form of rows that these settings make.</summary>
    public static RowForm Of(TelemetrySettings settings) =>
        new([.. WindowFeatures.NamesOf(settings)], FormattableString.Invariant($"{settings.RateHz}|{WindowBuffer.LengthText(settings)}"));

    /// <summary>A text that is equal for forms whose windows are cut in the same way.</summary>
    public static string SamplingOf(double? rateHz, int samples) => FormattableString.Invariant($"{rateHz}|{samples}");

    /// <summary>A hash that identifies the form.</summary>
    public string Key() => Convert.ToHexStringLower(XxHash3.Hash(Encoding.UTF8.GetBytes($"{string.Join('\n', Values)}\n{Sampling}")));

    /// <summary>
    /// Converts a row of another form by the names of its values. Values that it lacks become NaN. Returns null if the sampling differs or
    /// no value is left.
    /// </summary>
    public float[]? Read(ReadOnlySpan<float> row, RowForm other)
    {
        var read = new float[Values.Length];
        for (var value = 0; value < read.Length; value++)
        {
            read[value] = Array.IndexOf(other.Values, Values[value]) is >= 0 and var at ? row[at] : float.NaN;
        }

        return Sampling != other.Sampling || Array.TrueForAll(read, float.IsNaN) ? null : read;
    }
}
