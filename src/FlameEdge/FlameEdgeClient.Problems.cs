using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;

namespace FlameEdge;

/// <content>Reads the problems of a fleet.</content>
public sealed partial class FlameEdgeClient
{
    /// <summary>Lists the fleet's problems: a dead controller, lost agents, failed jobs and faults of models.</summary>
    /// <returns>The problems. All is well only if there are none, and <see cref="ProblemReport.Doubt"/> is null.</returns>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<ProblemReport> ListProblemsAsync(CancellationToken cancellationToken = default)
    {
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        var notices = await session.ReadAsync(ProblemReading.TopicsOf(session.Controller), cancellationToken).ConfigureAwait(false);
        return (await ProblemReading.CheckAsync(session, notices, cancellationToken).ConfigureAwait(false)).Report;
    }

    /// <summary>Streams the fleet's problems at each change, for the dashboard.</summary>
    internal IAsyncEnumerable<ProblemReading> WatchProblemsAsync(CancellationToken cancellationToken) =>
        StreamAsync((session, token) => ProblemFeed.WatchAsync(session, Options.NamedController is not null, token), cancellationToken);
}
