namespace FlameEdge.Telemetry.Finding;

/// <summary>The latest messages of one topic in a survey.</summary>
/// <param name="firstSeconds">The arrival time of its first message.</param>
internal sealed class KeptMessages(double firstSeconds)
{
    // A few topics with large messages must not use up the memory of all others. Three messages are enough to measure a rate.
    private const int UsualBytes = 128 << 10;
    private const int MinMessages = 3;
    private const double BurstSeconds = 2;

    // A search must see all parts of one burst. Smaller messages are no parts, and a longer run of messages is a stream.
    private const int LeastPartBytes = 64;
    private const int MaxParts = 2048;
    private const int MaxPartsBytes = 6 << 20;
    private const double LongestRunSeconds = 20;

    private readonly Queue<SurveyedMessage> _messages = new();
    private long _count;
    private double _lastSeconds;

    // The first messages of the last two runs. A run is messages that follow each other closely, after a pause.
    private (long Number, double Seconds)? _run;
    private (long Number, double Seconds)? _runBefore;

    /// <summary>The messages, oldest first.</summary>
    public IReadOnlyCollection<SurveyedMessage> All => _messages;

    public long Bytes { get; private set; }

    /// <summary>True if it has no message, or only a retained one.</summary>
    public bool IsUnheard => _messages.Count == 0 || (_messages.Count == 1 && _messages.Peek().IsRetained);

    /// <summary>Adds a message, and drops those that are not needed.</summary>
    /// <param name="isTight">True if memory is short. One message of a burst's size is then enough.</param>
    public void Add(SurveyedMessage message, bool isTight)
    {
        if (message.Seconds - _lastSeconds > BurstKeys.UsualPauseSeconds)
        {
            (_runBefore, _run) = (_run, (message.Number, message.Seconds));
        }

        _messages.Enqueue(message);
        _count++;
        _lastSeconds = message.Seconds;
        Bytes += message.Payload.Length;
        var fewest = isTight && message.Payload.Length > UsualBytes / MinMessages ? 1 : MinMessages;
        while (
            (_messages.Count > TopicSurvey.MaxMessages || (Bytes > UsualBytes && _messages.Count > fewest)) && (isTight || !MayBeParts())
        )
        {
            DropOldest();
        }
    }

    public void DropOldest() => Bytes -= _messages.Dequeue().Payload.Length;

    /// <summary>A copy of the messages.</summary>
    public SurveyedTopic ToTopic(string name) =>
        new(name, firstSeconds, [.. _messages])
        {
            FollowsPause = _messages.Peek().Number == _run?.Number || _messages.Peek().Number == _runBefore?.Number,
            MeanPause = _lastSeconds - firstSeconds is >= BurstSeconds and var span ? span / (_count - 1) : null,
        };

    private bool MayBeParts() =>
        _messages.Peek().Number >= (_runBefore ?? _run)?.Number
        && _lastSeconds - _run?.Seconds <= LongestRunSeconds
        && Bytes / _messages.Count >= LeastPartBytes
        && Bytes <= MaxPartsBytes
        && _messages.Count <= MaxParts;
}
