namespace FlameEdge.Topology;

/// <summary>
/// A position in a text: <c>file:line:column</c>, both counted from 1. Line 0 means a text without lines, such as a command-line argument.
/// </summary>
internal readonly record struct SpecPosition(string File, int Line = 0, int Column = 0)
{
    public override string ToString() => Line == 0 ? File : $"{File}:{Line}:{Column}";
}

/// <summary>A node of a job file's syntax tree, with its position. The tree is the same for YAML and JSON.</summary>
internal abstract class SpecNode(SpecPosition position)
{
    /// <summary>The position at which the node begins.</summary>
    public SpecPosition Position { get; } = position;

    /// <summary>A short description of the node, for messages.</summary>
    public abstract string Kind { get; }

    /// <summary>An equal node that shares no value with this one. The job reader changes values in place.</summary>
    public SpecNode Copy() =>
        this switch
        {
            SpecMapping mapping => new SpecMapping(Position, mapping.Entries.Select(static one => one with { Value = one.Value.Copy() })),
            SpecSequence list => new SpecSequence(Position, [.. list.Items.Select(static item => item.Copy())]),
            SpecScalar scalar => new SpecScalar(Position, scalar.Text, scalar.IsQuoted, scalar.IsNull),
            _ => this,
        };
}

/// <summary>A text, number, truth value or null, kept as it was written.</summary>
internal sealed class SpecScalar(SpecPosition position, string text, bool isQuoted = false, bool isNull = false) : SpecNode(position)
{
    /// <summary>
    /// The text without quotes; empty for null. Reading a job replaces parameters (<c>${name}</c>) in place. It also changes words such as
    /// <c>True</c> to the form that all versions read.
    /// </summary>
    public string Text { get; internal set; } = text;

    /// <summary>The text before a reader has changed it.</summary>
    public string Written { get; } = text;

    /// <summary>The full path that a reader has found this text to name; null if it is no path.</summary>
    internal string? FullPath { get; set; }

    /// <summary>True if the value was quoted, so it is always a text.</summary>
    public bool IsQuoted { get; } = isQuoted;

    /// <summary>The JSON of a number or truth value that a reader has found in a text, such as <c>true</c> for "yes"; else null.</summary>
    internal string? Json { get; set; }

    /// <summary>True for <c>null</c>, <c>~</c> and an empty value.</summary>
    public bool IsNull { get; } = isNull;

    public override string Kind => IsNull ? "nothing" : $"'{Text}'";
}

/// <summary>A list of nodes.</summary>
internal sealed class SpecSequence(SpecPosition position, IReadOnlyList<SpecNode> items) : SpecNode(position)
{
    /// <summary>The items, in the order of the file.</summary>
    public IReadOnlyList<SpecNode> Items { get; } = items;

    public override string Kind => "a list";
}

/// <summary>A key with its value.</summary>
internal readonly record struct SpecEntry(SpecScalar Key, SpecNode Value);

/// <summary>Values by key, in the order of the file. Keys that start with <c>//</c> are comments and may repeat.</summary>
internal sealed class SpecMapping : SpecNode
{
    private const int SmallEnoughToScan = 12;
    private readonly List<SpecEntry> _entries;
    private Dictionary<string, int>? _index;

    /// <summary>Creates a mapping from these entries.</summary>
    public SpecMapping(SpecPosition position, IEnumerable<SpecEntry> entries)
        : this(position, entries.ToList()) { }

    /// <summary>Takes ownership of the list without copying it. Readers create one list for each mapping and do not keep it.</summary>
    internal SpecMapping(SpecPosition position, List<SpecEntry> owned)
        : base(position) => _entries = owned;

    /// <summary>The entries, in the order of the file, comments included.</summary>
    public IReadOnlyList<SpecEntry> Entries => _entries;

    public override string Kind => "a mapping";

    /// <summary>Compares the keys. Those of .NET's configuration may have any case.</summary>
    internal StringComparer KeyComparer { get; init; } = StringComparer.Ordinal;

    /// <summary>The value of <paramref name="key"/>; null if the key is absent.</summary>
    public SpecNode? this[string key] => IndexOf(key) is var at and >= 0 ? _entries[at].Value : null;

    /// <summary>True for a key that is a comment.</summary>
    public static bool IsComment(string key) => key.StartsWith("//", StringComparison.Ordinal);

    /// <summary>Replaces or adds a value.</summary>
    internal void Set(SpecScalar key, SpecNode value)
    {
        var at = IndexOf(key.Text);
        if (at >= 0)
        {
            _entries[at] = new(key, value);
            return;
        }

        _index?.TryAdd(key.Text, _entries.Count);
        _entries.Add(new(key, value));
    }

    private int IndexOf(string key)
    {
        if (_entries.Count <= SmallEnoughToScan)
        {
            for (var at = 0; at < _entries.Count; at++)
            {
                if (KeyComparer.Equals(_entries[at].Key.Text, key))
                {
                    return at;
                }
            }

            return -1;
        }

        if (_index is null)
        {
            _index = new(_entries.Count, KeyComparer);
            for (var at = 0; at < _entries.Count; at++)
            {
                _index.TryAdd(_entries[at].Key.Text, at);
            }
        }

        return _index.GetValueOrDefault(key, -1);
    }
}
