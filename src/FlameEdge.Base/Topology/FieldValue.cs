using System.Globalization;
using System.Numerics;
using static System.FormattableString;

namespace FlameEdge.Topology;

/// <summary>
/// One value of a job file or of a program's settings. Each conversion accepts the same spellings everywhere. For any other value it
/// reports a problem that names a right one, and returns null.
/// </summary>
/// <param name="Owner">The mapping that has the value.</param>
/// <param name="Key">The value's key. An item of a list also has its index: <c>fields[2]</c>.</param>
/// <param name="Node">The value as it was written.</param>
internal readonly record struct FieldValue(Fields Owner, string Key, SpecNode Node)
{
    private const string AnyTime = "a time such as 500ms, 60s, 2m or 1h";

    /// <summary>The keys that lead to the value, such as <c>monitors[0].alarm</c>.</summary>
    public string Path => Owner.PathOf(Key);

    private SpecScalar? Scalar => Node is SpecScalar { IsNull: false } scalar ? scalar : null;

    /// <summary>A value that is not inside an element, such as a key of an agent.</summary>
    /// <param name="isSecret">True if no problem may quote the value, or a key inside it.</param>
    public static FieldValue Of(string key, SpecNode node, SpecProblems problems, bool isSecret = false) =>
        new(new(new(node.Position, []), string.Empty, [], problems, isSecret), key, node);

    /// <summary>Reads any single value as a text.</summary>
    public string? Text(string wanted = "a text", Func<string, bool>? isFit = null) =>
        Scalar is { Text: var text } && (isFit?.Invoke(text) ?? true) ? text : Refuse<string>(wanted);

    /// <summary>Reads a text of JSON, which a number or a truth value is not.</summary>
    public string? Quoted(string wanted = "a text", Func<string, bool>? isFit = null) =>
        Scalar is { IsQuoted: false } ? Refuse<string>($"{wanted}, in quotes") : Text(wanted, isFit);

    public bool? Flag()
    {
        bool? flag = Scalar?.Text.ToLowerInvariant() switch
        {
            "true" or "yes" or "on" => true,
            "false" or "no" or "off" => false,
            _ => null,
        };
        if (Scalar is not { } scalar || flag is null)
        {
            return Refuse<bool?>("true or false");
        }

        scalar.Text = flag.Value ? "true" : "false";
        scalar.Json = scalar.Text;
        return flag;
    }

    public T? Whole<T>(T atLeast, T atMost)
        where T : struct, IBinaryInteger<T>, IMinMaxValue<T> =>
        TryWhole(out T value) && value >= atLeast && value <= atMost ? Typed(value)
        : atMost == T.MaxValue ? Refuse<T?>(Invariant($"a whole number of at least {atLeast}"))
        : Refuse<T?>(Invariant($"a whole number from {atLeast} to {atMost}"));

    /// <summary>Reads a size such as <c>65536</c> or <c>512MB</c>.</summary>
    public long? Bytes(long atLeast = 1, long atMost = 1L << 50)
    {
        var isRead = TryWhole(out long bytes) || ByteSizes.TryParse(Scalar?.Text ?? string.Empty, out bytes);
        var range =
            atMost < 1L << 50 ? Invariant($" from {atLeast} to {atMost}, such as {atLeast} or 64KiB")
            : atLeast > 1 ? Invariant($" from {atLeast}, such as 512MB or 2GiB")
            : " such as 65536, 512MB or 2GiB";
        if (Scalar is not { } scalar || !isRead || bytes < atLeast || bytes > atMost)
        {
            return Refuse<long?>($"a number of bytes{range}");
        }

        scalar.Json = Invariant($"{bytes}");
        return bytes;
    }

    public double? Number(Func<double, bool>? isFit = null, string range = "a number") =>
        Scalar is { } scalar && Fields.TryNumber(scalar, out var value) && (isFit is null || isFit(value))
            ? Typed(value)
            : Refuse<double?>(Scalar?.Text.Contains(',', StringComparison.Ordinal) == true ? $"{range}, with a decimal point" : range);

    /// <summary>Reads a number in a range that includes both ends.</summary>
    public double? Number(double atLeast, double atMost) =>
        Number(value => value >= atLeast && value <= atMost, Invariant($"a number from {atLeast} to {atMost}"));

    public TimeSpan? Duration(Func<TimeSpan, bool>? isFit = null, string wanted = AnyTime)
    {
        if (Scalar is not { } scalar)
        {
            return Refuse<TimeSpan?>(wanted);
        }

        var text = scalar.Text.Replace(" ", "", StringComparison.Ordinal);
        if (Durations.TryParse(text, out var value) && (isFit is null || isFit(value)))
        {
            scalar.Text = text;
            return value;
        }

        var lacksUnit = !Owner.IsSecret && text is [.., >= '0' and <= '9'] && Durations.TryParse($"{text}s", out _);
        return Refuse<TimeSpan?>(lacksUnit ? $"{wanted}; for seconds, write \"{text}s\"" : wanted);
    }

    /// <summary>Reads a time, and returns its text in the form that all versions read.</summary>
    /// <param name="or">A word that may replace the time, such as <c>never</c>.</param>
    public string? DurationText(string? or = null) =>
        (or is not null && Is(or)) || Duration(wanted: or is null ? AnyTime : $"{AnyTime}, or {or}") is not null ? Scalar?.Text : null;

    /// <summary>True if the value is this word, ignoring case.</summary>
    public bool Is(string word) => Scalar is { } scalar && Fields.NormalizeCase(scalar, [word]).Text == word;

    /// <summary>Reads one of the words, ignoring case.</summary>
    public string? OneOf(IReadOnlyCollection<string> known)
    {
        if (Scalar is not { } scalar || (Owner.IsSecret && !known.Any(Is)))
        {
            return Refuse<string>($"one of {string.Join(", ", known)}");
        }

        if (known.Contains(Fields.NormalizeCase(scalar, known).Text))
        {
            return scalar.Text;
        }

        Owner.Report(Node, Key, $"unknown {Key} '{scalar.Text}'; use {string.Join(", ", known)}{Owner.Problems.Hint(scalar.Text, known)}");
        return null;
    }

    /// <summary>Opens a mapping, and reports its unknown keys.</summary>
    /// <param name="keys">The known keys; null if any name is allowed.</param>
    /// <param name="wanted">Describes a right value.</param>
    public Fields? Mapping(string[]? keys, string wanted) =>
        Node is SpecMapping mapping
            ? new(mapping, Path, keys, Owner.Problems, Owner.IsSecret)
            : Of(Path, Node, Owner.Problems, Owner.IsSecret).Refuse<Fields>(wanted);

    /// <summary>The items of a list.</summary>
    public IReadOnlyList<FieldValue>? Items(string wanted)
    {
        var (owner, key, _) = this;
        return Node is SpecSequence list
            ? [.. list.Items.Select((item, at) => new FieldValue(owner, Invariant($"{key}[{at}]"), item))]
            : Refuse<IReadOnlyList<FieldValue>>(wanted);
    }

    /// <summary>Reads a list of texts, and leaves out the items that are wrong.</summary>
    /// <param name="example">A right list.</param>
    /// <param name="read">Reads an item; by default any text is right.</param>
    public List<string>? Texts(string example, Func<FieldValue, string?>? read = null) =>
        Items($"a list such as {example}")?.Select(read ?? (static item => item.Quoted())).OfType<string>().ToList();

    /// <summary>Reports that the value is not what is wanted.</summary>
    public void Refuse(string wanted) => Owner.Wrong(Node, Key, wanted);

    /// <summary>Reports that the value is not what is wanted, and returns null.</summary>
    public T? Refuse<T>(string wanted)
    {
        Refuse(wanted);
        return default;
    }

    private bool TryWhole<T>(out T value)
        where T : struct, IBinaryInteger<T> =>
        T.TryParse(
            Scalar is { } scalar ? Fields.Digits(scalar) : null,
            NumberStyles.AllowLeadingSign,
            CultureInfo.InvariantCulture,
            out value
        );

    private T Typed<T>(T value)
        where T : IFormattable
    {
        // A number of JSON stays as it is written, and needs no second text.
        if (Scalar is { IsQuoted: true } scalar)
        {
            scalar.Json = value.ToString(null, CultureInfo.InvariantCulture);
        }

        return value;
    }
}
