namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Follows the numbers <c>bdSeq</c> and <c>seq</c> of one node, to find out whether the agent may have missed a birth.</summary>
internal sealed class SparkplugSession
{
    private ulong? _number;
    private ulong? _sequence;
    private bool _isRestored;

    /// <summary>True if messages since the node's last known birth are missing, or may be.</summary>
    public bool HasMissed { get; private set; }

    /// <summary>
    /// True if there may be a newer birth. This is always so after a restart, because <c>seq</c> starts again with each birth.
    /// </summary>
    public bool IsInDoubt => HasMissed || _isRestored;

    /// <summary>Starts a session with the node's birth message.</summary>
    public void Begin(SparkplugMessage birth)
    {
        _number = NumberOf(birth);
        _sequence = birth.Sequence;
        HasMissed = false;
        _isRestored = false;
    }

    /// <summary>Checks the sequence number of any other message of the node or its devices. Pass null for an unreadable message.</summary>
    public void Count(SparkplugMessage? message)
    {
        if (message?.Sequence is { } sequence)
        {
            HasMissed |= _sequence is { } last && (byte)(last + 1) != (byte)sequence;
            _sequence = sequence;
        }
    }

    /// <summary>
    /// Handles the node's death. Returns false for the last will of an earlier connection, which a broker may send after a birth.
    /// </summary>
    public bool TryEnd(SparkplugMessage? death)
    {
        var isOfThis = death is null || _number is null || IsInDoubt || (NumberOf(death) ?? _number) == _number;

        // Any later message must follow a new birth.
        HasMissed |= isOfThis;
        return isOfThis;
    }

    /// <summary>Writes the last <c>seq</c>, but only at a clean stop. After a kill, the stored number would be outdated.</summary>
    public void Write(BinaryWriter writer, bool isEnding) => writer.WriteOptional(isEnding && !HasMissed ? _sequence : null);

    /// <summary>Restores the stored sequence number.</summary>
    public void Restore(BinaryReader reader)
    {
        _sequence = reader.ReadOptional();
        HasMissed = _sequence is null;
        _isRestored = true;
    }

    private static ulong? NumberOf(SparkplugMessage message) => message.Metrics.Find(static metric => metric.Name == "bdSeq")?.Bits;
}
