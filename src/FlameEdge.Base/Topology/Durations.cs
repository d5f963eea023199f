using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Parses and formats durations such as <c>500ms</c>, <c>60s</c>, <c>2m</c>, <c>1h</c> and <c>7d</c>.</summary>
internal static class Durations
{
    private static readonly (string Unit, double Milliseconds)[] s_units =
    [
        ("ms", 1),
        ("s", 1e3),
        ("m", 60e3),
        ("h", 3600e3),
        ("d", 86400e3),
    ];

    /// <summary>Formats a duration in the largest unit that needs no fraction: <c>15m</c>, <c>24h</c>, <c>7d</c>.</summary>
    public static string Text(TimeSpan value)
    {
        var milliseconds = value.TotalMilliseconds;
        var (unit, size) = s_units
            .Reverse()
            .First(known =>
                milliseconds % known.Milliseconds == 0 && (known.Unit != "d" || milliseconds > known.Milliseconds) || known.Unit == "ms"
            );
        return string.Create(CultureInfo.InvariantCulture, $"{milliseconds / size}{unit}");
    }

    /// <summary>Parses a duration above zero and of at most a year.</summary>
    public static bool TryParse(string text, out TimeSpan value) => TryParse(text, TimeSpan.FromDays(366), out value);

    /// <summary>Parses a duration above zero and of at most <paramref name="longest"/>.</summary>
    internal static bool TryParse(string text, TimeSpan longest, out TimeSpan value)
    {
        value = default;
        foreach (var (unit, milliseconds) in s_units)
        {
            if (
                text.EndsWith(unit, StringComparison.Ordinal)
                && double.TryParse(
                    text.AsSpan(0, text.Length - unit.Length),
                    NumberStyles.AllowDecimalPoint,
                    CultureInfo.InvariantCulture,
                    out var count
                )
            )
            {
                var total = count * milliseconds;
                var isFit = total >= 1 && total <= longest.TotalMilliseconds;
                value = isFit ? TimeSpan.FromMilliseconds(total) : default;
                return isFit;
            }
        }

        return false;
    }
}
