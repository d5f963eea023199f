namespace FlameEdge.Telemetry;

/// <summary>A window in a device's history.</summary>
/// <param name="Time">When it was complete, by the agent's clock.</param>
/// <param name="Values">Its features.</param>
/// <param name="IsUnusual">True during an alarm for a class or for unusual behaviour. Such a window is not learned as usual.</param>
internal sealed record HistoryRow(DateTimeOffset Time, float[] Values, bool IsUnusual)
{
    // An agent holds tens of thousands of rows. Ticks take a quarter less memory than dates.
    private readonly long _ticks = Time.UtcTicks;
    private readonly long _arrivalTicks = -1;

    /// <summary>When it was complete, by the agent's clock, in UTC.</summary>
    public DateTimeOffset Time
    {
        get => new(_ticks, TimeSpan.Zero);
        init => _ticks = value.UtcTicks;
    }

    /// <summary>The input of a model of raw samples. The history does not store it.</summary>
    public float[]? Samples { get; init; }

    /// <summary>True if the model gave this window a class that raises an alarm. The history does not store it.</summary>
    public bool ShowsFault { get; init; }

    /// <summary>The states that tell how the machine worked, such as <c>RUN</c>; null for none.</summary>
    public string? Mode { get; init; }

    /// <summary>What the row stands for in a chart, such as all windows of its minute; null if that is the window alone.</summary>
    public RowSpread? Spread { get; init; }

    /// <summary>When a row arrived, if that was after its minute. The history does not store it.</summary>
    public DateTimeOffset? Arrival
    {
        get => _arrivalTicks < 0 ? null : new(_arrivalTicks, TimeSpan.Zero);
        init => _arrivalTicks = value?.UtcTicks ?? -1;
    }
}
