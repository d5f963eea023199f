using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Telemetry.Finding.Signals;

namespace FlameEdge.Telemetry.Finding;

/// <summary>What the names in a message show about its arrays.</summary>
internal static class SignalNames
{
    /// <summary>Rates that differ by less than this factor are the same one, measured with a sensor's clock.</summary>
    public const double SameRate = 1.01;

    // Without a unit, a smaller number may be kilohertz, the code of a register, or the full scale in g.
    private const double LeastWithoutUnit = 50;
    private const double HighestRateHz = 1e6;
    private const int RateDecimals = 3;

    private static readonly HashSet<string> s_vibration = Words.Set(
        "x y z ax ay az gx gy gz acc accx accy accz accel acceleration accelerometer gyro vib vibration wave waveform audio pcm"
    );
    private static readonly HashSet<string> s_tables = Words.Set(
        "cell cells voltages temp temps temperature temperatures humidity fft spectrum psd bins bands harmonics histogram rms peak "
            + "registers coils inputs outputs bytes pixels ranges price prices forecast position coordinates path points frequencies freqs"
    );
    private static readonly HashSet<string> s_spectra = Words.Set("fft spectrum spectra psd");
    private static readonly HashSet<string> s_magnitudes = Words.Set("magnitudes mags amplitudes");
    private static readonly HashSet<string> s_frequencies = Words.Set("f freq freqs frequency frequencies hz");
    private static readonly HashSet<string> s_otherBins = Words.Set("phase phases re im real imag peaks");
    private static readonly HashSet<string> s_binWidths = Words.Set("df dfhz binhz binwidth binwidthhz resolutionhz frequencyresolution");
    private static readonly HashSet<string> s_tops = Words.Set("fmax fmaxhz maxfreq maxfrequency");
    private static readonly HashSet<string> s_rates = Words.Set(
        "fs sr odr sps rate samplerate samplingrate samplefreq samplingfreq samplefrequency samplingfrequency samplespersecond"
    );
    private static readonly HashSet<string> s_steps = Words.Set("dt sampleinterval samplinginterval sampleperiod samplingperiod");
    private static readonly HashSet<string> s_layout = Words.Set(
        "n len length size count samples range scale gain bits duration axes channels parts"
    );

    /// <summary>True for names such as <c>x</c> and <c>accel</c>, and for a column of triples.</summary>
    public static bool IsVibration(string name) =>
        Words.Of(name).Exists(s_vibration.Contains) || name.Contains($"{JsonPath.Every}.", StringComparison.Ordinal);

    /// <summary>True for arrays that are no raw signal, such as <c>cell_voltages</c> and <c>x_fft</c>.</summary>
    public static bool IsTable(string name) => Words.Of(name).Exists(s_tables.Contains);

    /// <summary>True for names such as <c>x_fft</c> and <c>magnitudes</c>.</summary>
    public static bool MayBeSpectrum(string name) =>
        Words.Of(name) is [.., var last] words
        && words.Exists(static word => s_spectra.Contains(word) || s_magnitudes.Contains(word))
        && !s_frequencies.Contains(last)
        && !s_otherBins.Contains(last);

    /// <summary>The value of <c>bins</c> for an array that is a spectrum; null for any other field.</summary>
    public static string? BinsOf(FieldTrace field)
    {
        var words = Words.Of(field.Name).ConvertAll(static word => word.ToLowerInvariant());
        return !MayBeSpectrum(field.Name) ? null
            : field.IsMostlyNegative || words.Contains("db") ? SpectrumBins.Decibel
            : field.CrossesZero ? null
            : words.Contains("psd") || words.Contains("power") ? SpectrumBins.Power
            : SpectrumBins.Amplitude;
    }

    /// <summary>True for a value that only describes the samples, such as their rate, their count, or the frequencies of bins.</summary>
    public static bool IsLayout(FieldTrace field) =>
        field.Samples > 0
            ? field.Constant is not null && LastWords(field) is [.., var last] && s_frequencies.Contains(last)
            : RateOf(field) is not null
                || RateOfBins(field, 1) is not null
                || VibrationFacts.IsOrder(field)
                || (field.Constant is not null && LastWords(field).Exists(s_layout.Contains));

    /// <summary>The rate that the width of a spectrum's bins or its highest frequency gives; null for any other field.</summary>
    public static double? RateOfBins(FieldTrace field, int bins) =>
        (field.Constant, string.Concat(LastWords(field))) switch
        {
            (double width and > 0, var name) when field.Samples == 0 && s_binWidths.Contains(name) => Rounded(2 * width * (bins & ~1)),
            (double top and > 0, var name) when field.Samples == 0 && s_tops.Contains(name) => 2 * top,
            _ => null,
        };

    /// <summary>A measured rate with three digits, so that gateways agree.</summary>
    public static double Rounded(double rate) =>
        double.Parse(rate.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>A rate such as <c>"odr": "3200Hz"</c> as a number; any other value as it is.</summary>
    public static SeenValue WithoutHertz(SeenValue value) =>
        value.Number is null
        && value.Text.EndsWith("Hz", StringComparison.OrdinalIgnoreCase)
        && Words.Of(value.Name) is [.., var last]
        && s_rates.Contains(last)
            ? value with
            {
                Number = ReadingValue.Of(value.Text[..^2]),
            }
            : value;

    /// <summary>The samples a second that a nearly constant field gives; null for any other field.</summary>
    /// <remarks>Names such as <c>hz</c> and <c>interval</c> may mean a drive's speed, or the time between bursts.</remarks>
    public static double? RateOf(FieldTrace field)
    {
        var (lowest, highest) = field.Range;
        if (field is not { Samples: 0, Count: > 0 } || highest >= SameRate * lowest)
        {
            return null;
        }

        var value = (lowest + highest) / 2;
        var name = string.Concat(LastWords(field));
        var rate =
            Has(s_rates, "hz") || (s_rates.Contains(name) && value >= LeastWithoutUnit) ? value
            : Has(s_rates, "khz") ? value * 1e3
            : Has(s_steps, "s") ? 1 / value
            : Has(s_steps, "ms") ? 1e3 / value
            : Has(s_steps, "us") ? 1e6 / value
            : 0;
        return rate is not (>= 1 and <= HighestRateHz) ? null
            : lowest < highest ? Rounded(rate)
            : Math.Round(rate, RateDecimals);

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
