using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Statistics of the values of one field on one topic.</summary>
internal sealed class FieldTrace(string name)
{
    // The agent reads numbers from MinSeconds to MaxSeconds as seconds since 1970. From MinMilliseconds on, it reads them as smaller units.
    private const double MinSeconds = 9e8;
    private const double MaxSeconds = 2.6e9;
    private const double MinMilliseconds = 9e11;

    // So many different texts are enough to tell whether they are hexadecimal.
    private const int MaxWritten = 64;

    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (double Value, int Rises)> _last = new(StringComparer.Ordinal);
    private int _texts;
    private int _dates;
    private int _since1970;
    private int _words;
    private int _flags;
    private int _goodCodes;
    private bool _hasUnquoted;

    public string Name => name;

    /// <summary>True if its product reports a fault with every value but 0.</summary>
    public bool IsErrorCode { get; set; }

    /// <summary>What its sender or its profile declares; null for nothing.</summary>
    public FieldDescription? Description { get; init; }

    /// <summary>The name by which its kind is guessed. A declared one comes first, if its own is only a number.</summary>
    public string Meaning =>
        Description?.Name is { } declared && (name.Contains('=', StringComparison.Ordinal) || !name.Any(char.IsLetter)) ? declared : name;

    /// <summary>The unit that the messages give it; null for none.</summary>
    public string? Unit { get; private set; }

    /// <inheritdoc cref="SeenValue.MarkKey"/>
    public string? MarkKey { get; private set; }

    /// <summary>True if its values were texts that can only be hexadecimal.</summary>
    public bool IsHex => !_hasUnquoted && HexText.AreHex(_written);

    /// <summary>True if its texts differed.</summary>
    public bool HasChangingText => _written.Count > 1;

    /// <summary>True if it holds the codes of OPC: mostly 192, and nothing but whole numbers.</summary>
    public bool HasQualityCodes => IsWhole && _goodCodes > 0 && 2 * _goodCodes >= Count;

    /// <summary>The count of numbers and dates received, without missing values.</summary>
    public int Count { get; private set; }

    /// <summary>How often a device's value was above its previous one.</summary>
    public int Rises { get; private set; }

    /// <summary>The most rises of one device.</summary>
    public int MostRises { get; private set; }

    /// <summary>How often a device's value was below its previous one.</summary>
    public int Falls { get; private set; }

    /// <summary>How often a device's value was equal to its previous one.</summary>
    public int Stays { get; private set; }

    /// <summary>The length of its last array of samples; 0 for single values.</summary>
    public int Samples { get; private set; }

    /// <summary>True if its arrays had different lengths.</summary>
    public bool IsUneven { get; private set; }

    /// <summary>The length of its shortest array of samples.</summary>
    public int FewestSamples { get; private set; } = int.MaxValue;

    /// <inheritdoc cref="SeenValue.IsMostlyNegative"/>
    public bool IsMostlyNegative { get; private set; }

    /// <summary>True if all its arrays had only whole numbers from 0 to 255.</summary>
    public bool IsListOfBytes { get; private set; } = true;

    /// <summary>The lowest and the highest of its values.</summary>
    public (double Lowest, double Highest) Range { get; private set; } = (double.PositiveInfinity, double.NegativeInfinity);

    /// <summary>True if all values had the size of milliseconds since 1970, or of smaller units.</summary>
    public bool IsFineTime => Count > 0 && Range.Lowest >= MinMilliseconds;

    /// <summary>True if an array had samples on both sides of zero.</summary>
    public bool CrossesZero { get; private set; }

    /// <summary>The value that all readings had; null if they differed.</summary>
    public double? Constant { get; private set; }

    /// <summary>True if no value had a fraction.</summary>
    public bool IsWhole { get; private set; } = true;

    /// <summary>True if all numbers were 0 or 1.</summary>
    public bool IsZeroOrOne => Count > 0 && _flags == Count;

    /// <summary>The different values that were neither numbers nor yes and no.</summary>
    public HashSet<string> Texts { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>True if most values were numbers.</summary>
    public bool HasNumbers => Count > _texts;

    /// <summary>True if all values were words such as <c>on</c> and <c>no</c>.</summary>
    public bool IsYesNo => Count > 0 && _words == Count;

    /// <summary>True if all values were dates.</summary>
    public bool IsDate => Count > 0 && _dates == Count;

    /// <summary>True if most values had the size of a time since 1970.</summary>
    public bool IsSince1970 => 2 * _since1970 > Count;

    /// <summary>True for a date, and for a number that has the size of a time since 1970.</summary>
    public static bool MayBeTime(string text) =>
        ReadingValue.TimeOf(text) is { } time && (time.Kind == ReadingTime.Kinds.Seconds || HasSizeOfTime(time.Value));

    /// <summary>Adds the next value of a device.</summary>
    public void Add(string device, SeenValue seen)
    {
        Unit ??= seen.Unit;
        MarkKey ??= seen.MarkKey;
        if (!StateText.IsMissing(seen.Text))
        {
            _hasUnquoted |= !seen.IsQuoted;
            _written.UnionWith(seen.IsQuoted && _written.Count < MaxWritten ? [seen.Text] : []);
        }

        if ((seen.Number ?? ReadingValue.TimeOf(seen.Text)?.Value) is not { } value)
        {
            _texts++;
            Texts.Add(seen.Text);
            return;
        }

        if (double.IsNaN(value))
        {
            return;
        }

        Count++;
        _goodCodes += value == QualityMarks.GoodCode ? 1 : 0;
        _flags += value is 0 or 1 ? 1 : 0;
        Constant = Count == 1 || Constant == value ? value : null;
        IsUneven |= Count > 1 && Samples != seen.Samples;
        CrossesZero |= seen.CrossesZero;
        Samples = seen.Samples;
        FewestSamples = Math.Min(FewestSamples, Samples);
        IsMostlyNegative = seen.IsMostlyNegative;
        IsListOfBytes &= seen.IsListOfBytes;
        Range = (Math.Min(Range.Lowest, value), Math.Max(Range.Highest, value));
        IsWhole &= double.IsInteger(value);
        _dates += seen.Number is null ? 1 : 0;
        _since1970 += HasSizeOfTime(value) ? 1 : 0;
        _words += seen.Text is [var first, ..] && char.IsLetter(first) ? 1 : 0;
        if (_last.TryGetValue(device, out var last))
        {
            Rises += value > last.Value ? 1 : 0;
            Falls += value < last.Value ? 1 : 0;
            Stays += value == last.Value ? 1 : 0;
            last.Rises += value > last.Value ? 1 : 0;
        }

        _last[device] = (value, last.Rises);
        MostRises = Math.Max(MostRises, last.Rises);
    }

    private static bool HasSizeOfTime(double value) => value is (>= MinSeconds and < MaxSeconds) or >= MinMilliseconds;
}
