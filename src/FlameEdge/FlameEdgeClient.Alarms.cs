using FlameEdge.Client.Devices;

namespace FlameEdge;

/// <content>Streams the alarms of a fleet.</content>
public sealed partial class FlameEdgeClient
{
    /// <summary>Streams each beginning, change and end of an alarm of the whole fleet from now on, those of each agent in order.</summary>
    /// <remarks>
    /// It reads the agents' journals, so a slow reader or a lost connection only delays the changes. The stream has a notice if an agent
    /// cannot be read, or if changes are lost. The client needs the right to send commands.
    /// </remarks>
    /// <exception cref="Diagnostics.ChannelException">The broker cannot be reached, or does not let this client read.</exception>
    public IAsyncEnumerable<AlarmChange> WatchAlarmsAsync(CancellationToken cancellationToken = default) =>
        WatchAlarmsAsync(_time.GetUtcNow(), cancellationToken);

    /// <summary>Streams the alarms of the whole fleet from a time on, for example after a restart of your program.</summary>
    /// <remarks>
    /// For each agent, the stream begins at the journal's first entry at or after that time, and has all that were written later. Those of
    /// a backlog can have earlier times.
    /// </remarks>
    /// <param name="since">The time to begin at, by the agents' clocks, to the second. The journals reach back up to 400 days.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="Diagnostics.ChannelException">The broker cannot be reached, or does not let this client read.</exception>
    public IAsyncEnumerable<AlarmChange> WatchAlarmsAsync(DateTimeOffset since, CancellationToken cancellationToken = default) =>
        StreamAsync(
            (session, token) =>
                new FleetAlarms(session.Session.Live, FeedOf(session), () => IsConnected, Options.Timeout, _time).WatchAsync(
                    AlarmChange.SecondOf(since),
                    token
                ),
            cancellationToken
        );
}
