using System.Diagnostics;
using System.Globalization;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology;

/// <summary>Reads typed values from one mapping. It reports unknown keys and values of the wrong type, and names their element.</summary>
internal sealed class Fields
{
    private readonly SpecMapping _node;
    private readonly string[] _keys;

    public Fields(SpecMapping node, string element, string[] keys, SpecProblems problems)
    {
        _node = node;
        _keys = keys;
        Element = element;
        Problems = problems;
        foreach (var entry in node.Entries)
        {
            var key = entry.Key.Text;
            if (Array.IndexOf(keys, key) < 0 && !SpecMapping.IsComment(key))
            {
                problems.Add(entry.Key, $"{element}: unknown key '{key}'; known are {string.Join(", ", keys)}{problems.Hint(key, keys)}");
            }
        }
    }

    public SpecMapping Node => _node;

    public string Element { get; }

    public SpecProblems Problems { get; }

    /// <summary>The node of a key; null if the key is absent or its value is null.</summary>
    public SpecNode? this[string key]
    {
        get
        {
            Debug.Assert(_keys.Contains(key), $"'{key}' is not a key of {Element}");
            return _node[key] is var value and not SpecScalar { IsNull: true } ? value : null;
        }
    }

    public SpecScalar? Scalar(string key) => As<SpecScalar>(key, "a single value");

    public SpecMapping? Mapping(string key) => As<SpecMapping>(key, "a mapping (key: value)");

    public SpecSequence? Sequence(string key) => As<SpecSequence>(key, "a list");

    public string? Text(string key) => Scalar(key)?.Text;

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
    public bool Is(string key, string word) => this[key] is SpecScalar scalar && NormalizeCase(scalar, [word]).Text == word;

    public bool Flag(string key)
    {
        if (Scalar(key) is not { } scalar)
        {
            return false;
        }

        scalar.Text = scalar.Text.ToLowerInvariant() switch
        {
            "true" or "yes" or "on" => "true",
            "false" or "no" or "off" => "false",
            _ => scalar.Text,
        };
        return scalar.Text is "true" || (scalar.Text is not "false" && Wrong(scalar, key, "true or false"));
    }

    public int? Whole(string key, int atLeast, int atMost = int.MaxValue)
    {
        if (Scalar(key) is not { } scalar)
        {
            return null;
        }

        if (
            int.TryParse(Digits(scalar), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
            && value >= atLeast
            && value <= atMost
        )
        {
            return value;
        }

        Wrong(scalar, key, atMost == int.MaxValue ? $"a whole number of at least {atLeast}" : $"a whole number from {atLeast} to {atMost}");
        return null;
    }

    public double? Number(string key, Func<double, bool>? isFit = null, string range = "a number")
    {
        if (Scalar(key) is not { } scalar)
        {
            return null;
        }

        if (TryNumber(scalar, out var value) && (isFit is null || isFit(value)))
        {
            return value;
        }

        Wrong(scalar, key, scalar.Text.Contains(',', StringComparison.Ordinal) ? $"{range}, with a decimal point" : range);
        return null;
    }

    public TimeSpan? Duration(string key, TimeSpan? most = null)
    {
        if (Scalar(key) is not { } scalar)
        {
            return null;
        }

        if (Durations.TryParse(scalar.Text = scalar.Text.Replace(" ", "", StringComparison.Ordinal), out var value) && !(value > most))
        {
            return value;
        }

        Wrong(
            scalar,
            key,
            most is { } longest
                ? $"a time such as 500ms, 60s, 2m or 1h, of at most {longest.TotalHours:0}h"
                : "a time such as 500ms, 60s, 2m or 1h"
        );
        return null;
    }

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
    public string? OneOf(string key, IReadOnlyCollection<string> known)
    {
        if (Scalar(key) is not { } scalar || known.Contains(NormalizeCase(scalar, known).Text))
        {
            return Scalar(key)?.Text;
        }

        Problems.Add(
            scalar,
            $"{Element}: unknown {key} '{scalar.Text}'; use {string.Join(", ", known)}{Problems.Hint(scalar.Text, known)}"
        );
        return null;
    }

    /// <summary>
    /// Reports that <paramref name="at"/> is not a valid value for the key. Always returns false, for use in expressions.
    /// </summary>
    public bool Wrong(SpecNode at, string key, string wanted)
    {
        Problems.Add(at, $"{Element}: {key} is {at.Kind}, but must be {wanted}");
        return false;
    }

    public static bool TryNumber(SpecScalar scalar, out double value) =>
        double.TryParse(scalar.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out value) && double.IsFinite(value);

    /// <summary>
    /// Changes the scalar to the known word's spelling in upper and lower case. The text is sent to agents, and all versions can read that
    /// spelling.
    /// </summary>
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
