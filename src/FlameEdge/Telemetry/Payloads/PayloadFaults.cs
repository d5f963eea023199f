namespace FlameEdge.Telemetry.Payloads;

/// <summary>What could not be read of one message, counted by field.</summary>
/// <remarks>Only the first fault of a field is explained: a message may hold thousands of the same.</remarks>
internal sealed class PayloadFaults
{
    private readonly Dictionary<string, (long Count, string Why)> _found = new(StringComparer.Ordinal);

    /// <summary>The field, or nothing for the message itself; how often; the first cause with its remedy.</summary>
    public IEnumerable<(string Field, long Count, string Why)> All =>
        _found.Select(fault => (fault.Key, fault.Value.Count, fault.Value.Why));

    /// <summary>The reason under which the faults are counted.</summary>
    public DropReason Reason { get; set; } = DropReason.Malformed;

    /// <summary>True if <see cref="All"/> has any.</summary>
    public bool HasAny => _found.Count > 0;

    /// <summary>Counts a fault.</summary>
    /// <param name="field">The field; empty for the message itself.</param>
    /// <param name="why">Explains it: what came, and what to do.</param>
    public void Add(string field, Func<string> why) =>
        _found[field] = _found.TryGetValue(field, out var known) ? (known.Count + 1, known.Why) : (1, why());

    /// <summary>Puts one fault of the message itself in place of all others.</summary>
    public void Replace(string why)
    {
        _found.Clear();
        _found[string.Empty] = (1, why);
    }

    /// <summary>What was read, but is probably not what the user wants. Each kind is reported once.</summary>
    public List<(string Kind, string Text)> Warnings { get; } = [];

    /// <summary>Adds a warning, unless the message has one of this kind.</summary>
    /// <param name="kind">A few words, the same for all warnings of which one is enough.</param>
    /// <param name="text">What came, where, and the remedy, without a full stop at the end.</param>
    public void Warn(string kind, string text)
    {
        if (!Warnings.Exists(known => known.Kind == kind))
        {
            Warnings.Add((kind, text));
        }
    }

    /// <summary>Devices that the message names without a sample, and what it had of their fields.</summary>
    public List<(string Device, FieldSigns Fields)> WithoutSamples { get; } = [];

    /// <summary>Devices that the message declares offline.</summary>
    public List<string> Offline { get; } = [];
}
