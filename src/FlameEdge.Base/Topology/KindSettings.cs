using System.Globalization;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology;

/// <summary>The settings of a custom kind, as written next to its name in a job file.</summary>
/// <remarks>
/// While a job is read, each fault is reported with file and line, and the method returns the default or the smallest value. A key that
/// your code never reads is reported as unknown.
/// </remarks>
public sealed class KindSettings
{
    private readonly string _element;
    private readonly SpecMapping _node;
    private readonly SpecProblems _problems;
    private readonly HashSet<string> _read = new(StringComparer.Ordinal) { "kind" };

    /// <param name="element">The element's name in messages.</param>
    /// <param name="node">The kind as it was written: a word, or a mapping.</param>
    /// <param name="problems">Receives faults.</param>
    internal KindSettings(string element, SpecNode node, SpecProblems problems)
    {
        _element = element;
        _node = node as SpecMapping ?? new(node.Position, []);
        _problems = problems;
    }

    /// <summary>The position of the kind in the file.</summary>
    internal SpecPosition Position => _node.Position;

    /// <summary>Reads a number. The key is required if there is no default.</summary>
    public double Number(string key, double atLeast, double atMost, double? usual = null) =>
        Value(
            key,
            usual,
            atLeast,
            (string text, out double value) =>
                double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value) && value >= atLeast && value <= atMost,
            FormattableString.Invariant($"a number from {atLeast} to {atMost}")
        );

    /// <summary>Reads a whole number. The key is required if there is no default.</summary>
    public int Whole(string key, int atLeast, int atMost, int? usual = null) =>
        Value(
            key,
            usual,
            atLeast,
            (string text, out int value) =>
                int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value)
                && value >= atLeast
                && value <= atMost,
            FormattableString.Invariant($"a whole number from {atLeast} to {atMost}")
        );

    /// <summary>Reads a time such as <c>500ms</c>, <c>2m</c> or <c>1h</c>. The key is required if there is no default.</summary>
    public TimeSpan Duration(string key, TimeSpan? usual = null) =>
        Value(key, usual, TimeSpan.FromSeconds(1), Durations.TryParse, "a time such as 500ms, 60s, 2m or 1h");

    /// <summary>Reads a text. The key is required if there is no default.</summary>
    public string Text(string key, string? usual = null)
    {
        _read.Add(key);
        return Scalar(key)?.Text ?? usual ?? Missing(key, string.Empty);
    }

    /// <summary>Reads <c>true</c> or <c>false</c>; false if the key is absent.</summary>
    public bool Flag(string key) => Value<bool>(key, false, false, bool.TryParse, "true or false");

    /// <summary>The settings as they were written, in the order of the file.</summary>
    public override string ToString() =>
        string.Join(
            ' ',
            _node
                .Entries.Where(static entry => !SpecMapping.IsComment(entry.Key.Text) && entry.Key.Text != "kind")
                .Select(static entry => $"{entry.Key.Text} {(entry.Value as SpecScalar)?.Text}")
        );

    /// <summary>Creates the kind once, to find faults in the settings.</summary>
    internal void Try(Action<KindSettings>? make)
    {
        var before = _problems.Count;
        try
        {
            make?.Invoke(this);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // If a setting was already reported as wrong, its substitute value may have caused this exception.
            if (_problems.Count == before)
            {
                _problems.Add(_node, $"{_element}: {exception.Message}");
            }
        }

        foreach (var (key, _) in _node.Entries.Where(entry => !_read.Contains(entry.Key.Text) && !SpecMapping.IsComment(entry.Key.Text)))
        {
            _problems.Add(
                key,
                $"{_element}: unknown key '{key.Text}'; known are {string.Join(", ", _read)}{_problems.Hint(key.Text, _read)}"
            );
        }
    }

    private SpecScalar? Scalar(string key) => _node[key] is SpecScalar { IsNull: false } scalar ? scalar : null;

    private T Value<T>(string key, T? usual, T fallback, TryRead<T> tryRead, string wanted)
        where T : struct
    {
        _read.Add(key);
        if (_node[key] is null)
        {
            return usual ?? Missing(key, fallback);
        }

        if (Scalar(key) is { } scalar && tryRead(scalar.Text, out var value))
        {
            return value;
        }

        // The condition above has checked that the node is not null.
        _problems.Add(_node[key]!, $"{_element}: {key} is {_node[key]!.Kind}, but must be {wanted}");
        return usual ?? fallback;
    }

    private T Missing<T>(string key, T fallback)
    {
        _problems.Add(_node, $"{_element}: {key} is missing");
        return fallback;
    }

    private delegate bool TryRead<T>(string text, out T value);
}
