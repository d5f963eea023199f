namespace FlameEdge.Telemetry.Payloads;

/// <summary>The faults found in one message, counted by field.</summary>
/// <remarks>Only the first fault of a field is explained, because a message may hold thousands of equal faults.</remarks>
internal sealed class PayloadFaults
{
    private readonly Dictionary<string, (long Count, string Why)> _found = new(StringComparer.Ordinal);

    /// <summary>For each faulty field: its name (empty for the message itself), the count, and the first cause with its remedy.</summary>
    public IEnumerable<(string Field, long Count, string Why)> All =>
        _found.Select(fault => (fault.Key, fault.Value.Count, fault.Value.Why));

    /// <summary>The reason under which the faults are counted.</summary>
    public DropReason Reason { get; set; } = DropReason.Malformed;

    /// <summary>True if the message reports only changes, so that the fields which it lacks still have their last values.</summary>
    public bool HoldsValues { get; set; }

    /// <summary>True if at least one fault was counted.</summary>
    public bool HasAny => _found.Count > 0;

    /// <summary>Counts a fault.</summary>
    /// <param name="field">The field; empty for the message itself.</param>
    /// <param name="why">Builds the explanation: what arrived, and what to do.</param>
    public void Add(string field, Func<string> why) =>
        _found[field] = _found.TryGetValue(field, out var known) ? (known.Count + 1, known.Why) : (1, why());

    /// <summary>Replaces all faults with one fault of the message itself.</summary>
    public void Replace(string why)
    {
        _found.Clear();
        _found[string.Empty] = (1, why);
    }

    /// <summary>Empties it for the next message, and returns it.</summary>
    public PayloadFaults Reset()
    {
        _found.Clear();
        Warnings.Clear();
        WithoutSamples.Clear();
        Offline.Clear();
        Reason = DropReason.Malformed;
        HoldsValues = false;
        return this;
    }

    /// <summary>Warnings about values that were read, but probably not as the user intends. Each kind is reported once.</summary>
    public List<(string Kind, string Text)> Warnings { get; } = [];

    /// <summary>Adds a warning, unless the message has one of this kind.</summary>
    /// <param name="kind">A short key. Only one warning is reported for each key.</param>
    /// <param name="text">What arrived, where, and the remedy, without a full stop at the end.</param>
    public void Warn(string kind, string text)
    {
        if (!Warnings.Exists(known => known.Kind == kind))
        {
            Warnings.Add((kind, text));
        }
    }

    /// <summary>Devices that the message names but has no sample for, with the fields that were present.</summary>
    public List<(string Device, FieldSigns Fields)> WithoutSamples { get; } = [];

    /// <summary>Devices that the message declares offline.</summary>
    public List<string> Offline { get; } = [];
}
