namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Follows the numbers <c>bdSeq</c> and <c>seq</c> of one node, to find out whether the agent may have missed a birth.</summary>
internal sealed class SparkplugSession
{
    // If so many messages arrive without any gap, even a narrow filter brings all that this node sends.
    private const int EnoughInOrder = 8;

    private long _count;
    private ulong? _number;
    private ulong? _sequence;
    private bool _isRestored;
    private bool _isResuming;

    /// <summary>Grows with each gap or death, after which a birth may be missing.</summary>
    public long Breaks { get; private set; }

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
        _count = 0;
        HasMissed = false;
        _isRestored = false;
        _isResuming = false;
    }

    /// <summary>Checks the sequence number of any other message of the node or its devices. Pass null for an unreadable message.</summary>
    /// <param name="expectsAll">False if the filter may leave out some of the node's topics.</param>
    public void Count(SparkplugMessage? message, bool expectsAll)
    {
        if (message?.Sequence is { } sequence)
        {
            var isGap = _sequence is { } last && (byte)(last + 1) != (byte)sequence;
            var isComplete = expectsAll || (!HasMissed && _count >= EnoughInOrder);
            HasMissed |= isGap;
            _count++;

            // A broker may send a message once for each filter that matches it.
            Breaks += isGap && (_isResuming || (isComplete && sequence != _sequence)) ? 1 : 0;
            _sequence = sequence;
            _isResuming = false;
        }
    }

    /// <summary>Accepts any number as the next one.</summary>
    public void Skip() => _sequence = null;

    /// <summary>
    /// Handles the node's death. Returns false for the last will of an earlier connection, which a broker may send after a birth.
    /// </summary>
    public bool TryEnd(SparkplugMessage? death)
    {
        var isOfThis = death is null || _number is null || IsInDoubt || (NumberOf(death) ?? _number) == _number;

        // Any later message must follow a new birth.
        HasMissed |= isOfThis;
        Breaks += isOfThis ? 1 : 0;
        return isOfThis;
    }

    /// <summary>Writes the last <c>seq</c>, but only at a clean stop. After a kill, the stored number would be outdated.</summary>
    public void Write(BinaryWriter writer, bool isEnding) => writer.WriteOptional(isEnding && !HasMissed ? _sequence : null);

    /// <summary>Restores the stored sequence number.</summary>
    public void Restore(BinaryReader reader)
    {
        _sequence = reader.ReadOptional();
        HasMissed = _sequence is null;
        Breaks = HasMissed ? 1 : 0;
        _isRestored = true;
        _isResuming = true;
    }

    private static ulong? NumberOf(SparkplugMessage message) => message.Metrics.Find(static metric => metric.Name == "bdSeq")?.Bits;
}
