namespace FlameEdge.Telemetry.Finding;

/// <summary>What the names in a message show about its arrays.</summary>
internal static class SignalNames
{
    // Without a unit, a smaller number may be kilohertz, the code of a register, or the full scale in g.
    private const double LeastWithoutUnit = 50;
    private const double HighestRateHz = 1e6;
    private const int RateDecimals = 3;

    private static readonly HashSet<string> s_vibration = Words.Set(
        "x y z ax ay az gx gy gz acc accx accy accz accel acceleration accelerometer gyro vib vibration wave waveform audio pcm"
    );
    private static readonly HashSet<string> s_tables = Words.Set(
        "cell cells voltages temp temps temperature temperatures humidity fft spectrum psd bins bands harmonics histogram rms peak "
            + "registers coils inputs outputs bytes pixels ranges price prices forecast position coordinates path points"
    );
    private static readonly HashSet<string> s_rates = Words.Set(
        "fs sr odr sps rate samplerate samplingrate samplefreq samplingfreq samplefrequency samplingfrequency samplespersecond"
    );
    private static readonly HashSet<string> s_steps = Words.Set("dt sampleinterval samplinginterval sampleperiod samplingperiod");
    private static readonly HashSet<string> s_layout = Words.Set("n len length size count samples range scale gain bits duration");

    /// <summary>True for names such as <c>x</c> and <c>accel</c>, and for a column of triples.</summary>
    public static bool IsVibration(string name) =>
        Words.Of(name).Exists(s_vibration.Contains) || name.Contains($"{JsonPath.Every}.", StringComparison.Ordinal);

    /// <summary>True for arrays that are no raw signal, such as <c>cell_voltages</c> and <c>x_fft</c>.</summary>
    public static bool IsTable(string name) => Words.Of(name).Exists(s_tables.Contains);

    /// <summary>True for a single value that only describes the samples, such as their rate or their count.</summary>
    public static bool IsLayout(FieldTrace field) =>
        field is { Samples: 0, Constant: not null } && (RateOf(field) is not null || LastWords(field).Exists(s_layout.Contains));

    /// <summary>The samples a second that a constant field gives; null for any other field.</summary>
    /// <remarks>Names such as <c>hz</c> and <c>interval</c> may mean a drive's speed, or the time between bursts.</remarks>
    public static double? RateOf(FieldTrace field)
    {
        if (field is not { Samples: 0, Constant: { } value })
        {
            return null;
        }

        var name = string.Concat(LastWords(field));
        var rate =
            Has(s_rates, "hz") || (s_rates.Contains(name) && value >= LeastWithoutUnit) ? value
            : Has(s_rates, "khz") ? value * 1e3
            : Has(s_steps, "s") ? 1 / value
            : Has(s_steps, "ms") ? 1e3 / value
            : Has(s_steps, "us") ? 1e6 / value
            : 0;
        return rate is >= 1 and <= HighestRateHz ? Math.Round(rate, RateDecimals) : null;

        bool Has(HashSet<string> stems, string unit) =>
            name.EndsWith(unit, StringComparison.OrdinalIgnoreCase) && stems.Contains(name[..^unit.Length]);
    }

    // In flow.rate, the first level shows that this is no sample rate.
    private static List<string> LastWords(FieldTrace field)
    {
        var holder = field.Name[..(field.Name.LastIndexOf('.') + 1)];
        return Words.Of(FieldKinds.IsQuantity(holder) && !IsVibration(holder) ? field.Name : field.Name[holder.Length..]);
    }
}
