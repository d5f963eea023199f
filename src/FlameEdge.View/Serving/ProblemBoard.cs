using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Serving;

/// <summary>Holds the fleet's problems.</summary>
internal sealed class ProblemBoard(FlameEdgeClient client, TimeProvider time) : BackgroundService
{
    // A controller that starts is online before it has a list.
    private static readonly TimeSpan s_listPatience = TimeSpan.FromSeconds(10);

    private volatile Shown _shown = new(ProblemNote.None, ProblemNote.None, 0);

    /// <summary>The problems. It stays the same object until they change.</summary>
    public ProblemNote Note => _shown is var shown && time.GetElapsedTime(shown.At) < s_listPatience ? shown.First : shown.Later;

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Following.RunAsync(FollowAsync, time, stoppingToken);

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        await foreach (var reading in client.WatchProblemsAsync(cancellationToken))
        {
            // Gateways can watch their machines without any controller.
            var note = reading.IsKnown || reading.List is not null ? ProblemNote.Of(reading.Report()) : ProblemNote.None;
            _shown = new(note is { Count: 0, Doubt: not null } ? Note : note, note, time.GetTimestamp());
        }
    }

    private sealed record Shown(ProblemNote First, ProblemNote Later, long At);
}
