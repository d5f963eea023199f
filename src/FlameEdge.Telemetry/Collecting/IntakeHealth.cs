namespace FlameEdge.Telemetry.Collecting;

/// <summary>Detects that a dataset as a whole is impaired. It logs one line when this begins and one when it ends.</summary>
/// <param name="drops">Logs the lines.</param>
/// <param name="places">The dataset's devices.</param>
internal sealed class IntakeHealth(TelemetryDrops drops, DevicePlaces places)
{
    private readonly string _full = DeviceLimit.Exceeded(places.Capacity);
    private string? _dropping;
    private long _foreignMessages;
    private string _foreign = "all messages are dropped, since none has any of the fields";

    /// <summary>The counts of recent readings that were used or lost.</summary>
    public RecentLosses Recent { get; } = new();

    /// <summary>Why the dataset is impaired; null if it is not. The text stays the same while its cause lasts.</summary>
    public string? Impairment { get; private set; }

    /// <summary>Why devices are dropped; null while all have a place.</summary>
    public string? Overflow => places.HasRefused ? _full : null;

    /// <summary>The share of recent readings that were lost, from 0 to 100, rounded up.</summary>
    public int DroppedPercent =>
        HasOnlyForeignMessages ? 100
        : Recent.Count == 0 ? 0
        : (int)Math.Ceiling(100.0 * Recent.Lost / Recent.Count);

    // If other devices work, senders without the fields are another kind of device. If none works, the settings are wrong.
    private bool HasOnlyForeignMessages => _foreignMessages > 0 && !places.HasAny;

    /// <summary>Counts a message of a sender that has never had any of the fields.</summary>
    public void CountForeignMessage(DropReason reason)
    {
        _foreignMessages++;
        if (reason == DropReason.UnknownAlias)
        {
            _foreign = "all messages are dropped, since the agent has missed the Sparkplug births";
        }
    }

    /// <summary>Evaluates the current counts. True if <see cref="Impairment"/> has changed.</summary>
    public bool Update()
    {
        // The impairment begins when more than half of the readings are lost, and ends below a quarter. A share near one limit then does
        // not switch it on and off.
        if (_dropping is null && Recent.Count >= RecentLosses.Enough && 2 * Recent.Lost > Recent.Count)
        {
            _dropping = $"most recent messages are dropped, the last as '{Recent.Reason.Name}'";
        }
        else if (4 * Recent.Lost < Recent.Count)
        {
            _dropping = null;
        }

        var why =
            places.HasRefused ? _full
            : _foreignMessages >= RecentLosses.Enough && HasOnlyForeignMessages ? _foreign
            : _dropping;
        if (why == Impairment)
        {
            return false;
        }

        Impairment = why;
        drops.Report(why is null ? "its messages are used again" : $"{why}. `flame-edge doctor` has the counts");
        return true;
    }
}
