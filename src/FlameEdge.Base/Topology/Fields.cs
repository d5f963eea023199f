using System.Diagnostics;
using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Reads typed values from one mapping. It reports unknown keys and values of the wrong type, and names their element.</summary>
internal sealed class Fields
{
    private readonly SpecMapping _node;
    private readonly string[]? _keys;

    /// <param name="element">The mapping's name in messages; empty for the top of a program's settings.</param>
    /// <param name="keys">The known keys; null if any name is allowed.</param>
    /// <param name="isSecret">True if no problem may quote a value or an unknown key.</param>
    public Fields(SpecMapping node, string element, string[]? keys, SpecProblems problems, bool isSecret = false)
    {
        _node = node;
        _keys = keys;
        Element = element;
        Problems = problems;
        IsSecret = isSecret;
        foreach (var (key, _) in node.Entries)
        {
            if (keys is not null && !keys.Contains(key.Text, node.KeyComparer) && !SpecMapping.IsComment(key.Text))
            {
                var known = $"known are {string.Join(", ", keys)}{problems.Hint(key.Text, keys)}";
                Report(key, isSecret ? "*" : key.Text, isSecret ? $"unknown key; {known}" : $"unknown key '{key.Text}'; {known}");
            }
        }
    }

    public SpecMapping Node => _node;

    public string Element { get; }

    public SpecProblems Problems { get; }

    public bool IsSecret { get; }

    /// <summary>All values but the comments, in the order of the file.</summary>
    public IEnumerable<FieldValue> Values =>
        from entry in _node.Entries
        where !SpecMapping.IsComment(entry.Key.Text)
        select new FieldValue(this, entry.Key.Text, entry.Value);

    /// <summary>The node of a key; null if the key is absent or its value is null.</summary>
    public SpecNode? this[string key] => Value(key)?.Node;

    /// <summary>The value of a key; null if the key is absent or its value is null.</summary>
    public FieldValue? Value(string key) => Given(key) is { Node: not SpecScalar { IsNull: true } } value ? value : null;

    /// <summary>The value of a key for which null is a wrong value; null if the key is absent.</summary>
    public FieldValue? Given(string key)
    {
        Debug.Assert(_keys?.Contains(key) != false, $"'{key}' is not a key of {Element}");
        return _node[key] is { } value ? new(this, key, value) : null;
    }

    /// <summary>The element's name and the key, with a dot between them.</summary>
    public string PathOf(string key) => Element.Length == 0 ? key : $"{Element}.{key}";

    public SpecScalar? Scalar(string key) => As<SpecScalar>(key, "a single value");

    public SpecMapping? Mapping(string key) => As<SpecMapping>(key, "a mapping (key: value)");

    public SpecSequence? Sequence(string key) => As<SpecSequence>(key, "a list");

    public string? Text(string key) => Scalar(key)?.Text;

    /// <summary>Reads a list of at least one mapping, and reports a problem for anything else.</summary>
    public List<SpecMapping> NamedItems(string key)
    {
        var items = Sequence(key)?.Items ?? [];
        if (items.Count == 0)
        {
            Problems.Add(this[key] ?? Node, $"{Element}: {key} is missing or empty; name at least one");
        }

        foreach (var item in items.Where(item => item is not SpecMapping))
        {
            Problems.Add(item, $"{Element}: an item of {key} is {item.Kind}, but must be a mapping with a name");
        }

        return [.. items.OfType<SpecMapping>()];
    }

    /// <summary>Reads a required value, and reports a problem if it is missing.</summary>
    public SpecScalar? Required(string key, string remedy)
    {
        if (Scalar(key) is { Text.Length: > 0 } scalar)
        {
            return scalar;
        }

        if (this[key] is null or SpecScalar)
        {
            Problems.Add(this[key] ?? Node, $"{Element}: {key} is missing; {remedy}");
        }

        return null;
    }

    /// <summary>True if the key's value is this word, ignoring case.</summary>
    public bool Is(string key, string word) => Value(key)?.Is(word) == true;

    public bool Flag(string key) => Value(key)?.Flag() == true;

    public int? Whole(string key, int atLeast, int atMost = int.MaxValue) => Value(key)?.Whole(atLeast, atMost);

    public long? Bytes(string key) => Value(key)?.Bytes();

    public double? Number(string key, Func<double, bool>? isFit = null, string range = "a number") => Value(key)?.Number(isFit, range);

    public TimeSpan? Duration(string key, TimeSpan? most = null) =>
        most is { } longest
            ? Value(key)?.Duration(time => time <= longest, $"a time such as 500ms, 60s, 2m or 1h, of at most {longest.TotalHours:0}h")
            : Value(key)?.Duration();

    /// <summary>The scalars of a list; a single scalar counts as a list of one.</summary>
    public IReadOnlyList<SpecScalar> Scalars(string key)
    {
        switch (this[key])
        {
            case null:
                return [];
            case SpecScalar one:
                return [one];
            case SpecSequence { Items: var items }:
                return [.. items.Where(item => IsValue(item, key)).Cast<SpecScalar>()];
            case var other:
                Wrong(other, key, "a value or a list of values");
                return [];
        }
    }

    public IReadOnlyList<double> Numbers(string key)
    {
        var values = new List<double>();
        foreach (var scalar in Scalars(key))
        {
            if (TryNumber(scalar, out var value))
            {
                values.Add(value);
            }
            else
            {
                Wrong(scalar, key, "numbers");
            }
        }

        return values;
    }

    /// <summary>
    /// Reads one of the known words. Returns null if the key is absent, or reports a problem and returns null if the word is unknown.
    /// </summary>
    public string? OneOf(string key, IReadOnlyCollection<string> known) => Value(key)?.OneOf(known);

    /// <summary>
    /// Reports that <paramref name="at"/> is not a valid value for the key. Always returns false, for use in expressions.
    /// </summary>
    public bool Wrong(SpecNode at, string key, string wanted)
    {
        Report(at, key, IsSecret ? $"{key} is not valid, but must be {wanted}" : $"{key} is {at.Kind}, but must be {wanted}");
        return false;
    }

    /// <summary>Reports a problem of a key.</summary>
    public void Report(SpecNode at, string key, string why)
    {
        // A wrong item of a list inside an element has the key of that list.
        var path = PathOf(Element.Length > 0 && key.EndsWith(']') ? key.Split('[')[0] : key);
        Problems.Add(new SpecProblem(at.Position, Element.Length == 0 ? why : $"{Element}: {why}") { Key = path, Why = why });
    }

    public static bool TryNumber(SpecScalar scalar, out double value) =>
        double.TryParse(scalar.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out value) && double.IsFinite(value);

    /// <summary>Changes the scalar to the known word's spelling in upper and lower case.</summary>
    public static SpecScalar NormalizeCase(SpecScalar scalar, IEnumerable<string> known)
    {
        scalar.Text = known.FirstOrDefault(word => word.Equals(scalar.Text, StringComparison.OrdinalIgnoreCase)) ?? scalar.Text;
        return scalar;
    }

    /// <summary>
    /// Rewrites a whole number without its fraction, because some JSON writers write <c>3.0</c> for 3. Other text is unchanged.
    /// </summary>
    public static string Digits(SpecScalar scalar) =>
        scalar.Text =
            scalar.Text.Contains('.', StringComparison.Ordinal)
            && TryNumber(scalar, out var number)
            && number == Math.Floor(number)
            && Math.Abs(number) < 1e15
                ? number.ToString(CultureInfo.InvariantCulture)
                : scalar.Text;

    private bool IsValue(SpecNode item, string key) => item is SpecScalar { IsNull: false } || Wrong(item, key, "a list of values");

    private T? As<T>(string key, string wanted)
        where T : SpecNode
    {
        var value = this[key];
        if (value is not null and not T)
        {
            Wrong(value, key, wanted);
        }

        return value as T;
    }
}
