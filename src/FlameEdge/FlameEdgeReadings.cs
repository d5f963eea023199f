using System.Diagnostics.CodeAnalysis;
using FlameEdge.Feeding;
using FlameEdge.FromCode;

namespace FlameEdge;

/// <summary>
/// Hands your program's readings to the datasets of <see cref="FlameEdgeBuilder.AddReadings"/>, and streams the alarms of their monitors.
/// Both work without a broker. Get it from the host's services. Thread-safe.
/// </summary>
public sealed class FlameEdgeReadings
{
    private readonly ReadingFeed _feed;
    private readonly TimeProvider _time;

    internal FlameEdgeReadings(ReadingFeed feed, TimeProvider time)
    {
        _feed = feed;
        _time = time;
    }

    /// <summary>Writes a reading that was measured now. The task completes when the agent has taken it.</summary>
    /// <remarks>Await each reading of a device before you write the next. A call waits while the agent starts or is busy.</remarks>
    /// <typeparam name="T">A dictionary of values by name, or your own type with a public property for each value.</typeparam>
    /// <param name="dataset">A dataset of <see cref="FlameEdgeBuilder.AddReadings"/>.</param>
    /// <param name="device">The device's name: 1 to 100 characters that can be printed.</param>
    /// <param name="reading">A value for each field, state and label. Null means missing. An array holds several samples.</param>
    /// <param name="cancellationToken">Cancels the wait. The reading is then not taken.</param>
    /// <exception cref="ArgumentException">The dataset, the device or a value is wrong, or a value is absent.</exception>
    /// <exception cref="InvalidOperationException">The agent has failed, or the host has not started it within 30 s.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled, or the agent has stopped.</exception>
    public Task WriteAsync<[DynamicallyAccessedMembers(RecordRows.Members)] T>(
        string dataset,
        string device,
        T reading,
        CancellationToken cancellationToken = default
    ) =>
        _feed.WriteAsync(dataset, new(device, ReadingValues<T>.Of(reading), ReadingValues<T>.TypeOf, Time: null), _time, cancellationToken);

    /// <summary>Writes a reading with the time of its measurement. The task completes when the agent has taken it.</summary>
    /// <remarks>
    /// A backlog that is written first after the start, oldest first, is judged as if it had come on time. A reading that is older than the
    /// monitor's time is judged at the monitor's time. If it is also older than its device's newest reading, its numbers are usually not
    /// judged, and the log has a warning.
    /// </remarks>
    /// <typeparam name="T">A dictionary of values by name, or your own type with a public property for each value.</typeparam>
    /// <param name="dataset">A dataset of <see cref="FlameEdgeBuilder.AddReadings"/>.</param>
    /// <param name="device">The device's name: 1 to 100 characters that can be printed.</param>
    /// <param name="reading">A value for each field, state and label. Null means missing. An array holds several samples.</param>
    /// <param name="time">When it was measured: after 1970, and at most five minutes ahead of this computer's clock.</param>
    /// <param name="cancellationToken">Cancels the wait. The reading is then not taken.</param>
    /// <exception cref="ArgumentException">The dataset, the device, the time or a value is wrong, or a value is absent.</exception>
    /// <exception cref="InvalidOperationException">The agent has failed, or the host has not started it within 30 s.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled, or the agent has stopped.</exception>
    public Task WriteAsync<[DynamicallyAccessedMembers(RecordRows.Members)] T>(
        string dataset,
        string device,
        T reading,
        DateTimeOffset time,
        CancellationToken cancellationToken = default
    ) => _feed.WriteAsync(dataset, new(device, ReadingValues<T>.Of(reading), ReadingValues<T>.TypeOf, time), _time, cancellationToken);

    /// <summary>
    /// Streams each beginning, change and end of an alarm of these datasets since the agent's start, in order. The stream ends after the
    /// agent has stopped.
    /// </summary>
    /// <remarks>It reads the agent's journal, so a slow or late reader misses nothing and holds nothing up. Each reader gets all.</remarks>
    /// <exception cref="InvalidOperationException">The agent has failed, or the host has not started it within 30 s.</exception>
    public IAsyncEnumerable<AlarmChange> WatchAlarmsAsync(CancellationToken cancellationToken = default) =>
        _feed.WatchAlarmsAsync(since: null, _time, cancellationToken);

    /// <summary>Streams the alarms from a time on, also those of earlier runs.</summary>
    /// <remarks>
    /// The stream begins at the journal's first entry at or after that time, and has all that were written later. Those of a backlog can
    /// have earlier times. To resume, give the time of the last change that you have handled; some changes then come again.
    /// </remarks>
    /// <param name="since">The time to begin at, to the second. The journal reaches back up to 400 days.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="InvalidOperationException">The agent has failed, or the host has not started it within 30 s.</exception>
    public IAsyncEnumerable<AlarmChange> WatchAlarmsAsync(DateTimeOffset since, CancellationToken cancellationToken = default) =>
        _feed.WatchAlarmsAsync(AlarmChange.SecondOf(since), _time, cancellationToken);
}
