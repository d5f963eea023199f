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
        Value(key, isRequired: usual is null)?.Number(atLeast, atMost) ?? usual ?? atLeast;

    /// <summary>Reads a whole number. The key is required if there is no default.</summary>
    public int Whole(string key, int atLeast, int atMost, int? usual = null) =>
        Value(key, isRequired: usual is null)?.Whole(atLeast, atMost) ?? usual ?? atLeast;

    /// <summary>Reads a time such as <c>500ms</c>, <c>2m</c> or <c>1h</c>. The key is required if there is no default.</summary>
    public TimeSpan Duration(string key, TimeSpan? usual = null) =>
        Value(key, isRequired: usual is null)?.Duration() ?? usual ?? TimeSpan.FromSeconds(1);

    /// <summary>Reads a text. The key is required if there is no default.</summary>
    public string Text(string key, string? usual = null) =>
        Value(key, isRequired: usual is null) is { } value && (usual is null || value.Node is SpecScalar { IsNull: false })
            ? value.Text() ?? string.Empty
            : usual ?? string.Empty;

    /// <summary>Reads <c>true</c> or <c>false</c>; false if the key is absent.</summary>
    public bool Flag(string key)
    {
        // The reader would change "True" to "true", but the written text is part of a stored run's fingerprint.
        var value = Value(key, isRequired: false);
        return bool.TryParse((value?.Node as SpecScalar)?.Text, out var flag) ? flag : value?.Flag() == true;
    }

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

        // The constructor reports the unknown keys.
        _ = new Fields(_node, _element, [.. _read], _problems);
    }

    private FieldValue? Value(string key, bool isRequired)
    {
        _read.Add(key);
        var value = new Fields(_node, _element, keys: null, _problems).Given(key);
        if (value is null && isRequired)
        {
            _problems.Add(_node, $"{_element}: {key} is missing");
        }

        return value;
    }
}
