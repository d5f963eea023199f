using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching;

/// <summary>
/// Chooses one of the gateways that want to start a controller at the same time, as after a power cut. Two controllers of one name would
/// disconnect each other for many seconds.
/// </summary>
/// <param name="self">The name of this candidate. The name that comes first in the alphabet wins.</param>
internal sealed class ControllerVote(IBulletin bulletin, AgentId self, TimeProvider time)
{
    private const string Candidate = "candidate";
    private const string Winner = "winner";
    private static readonly TimeSpan s_length = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_repeat = TimeSpan.FromMilliseconds(250);

    // A slow gateway needs far longer than a vote until its controller answers.
    private static readonly TimeSpan s_longestStart = TimeSpan.FromSeconds(30);

    /// <summary>True if neither a winner nor a candidate with an alphabetically earlier name appears during the vote.</summary>
    public async Task<bool> WinsAsync(CancellationToken cancellationToken) =>
        !await Deadline.TryAsync(
            s_length,
            time,
            token => TaskGroup.RunAsync(token, UntilBeatenAsync, inner => AnnounceAsync(Candidate, inner)),
            cancellationToken
        );

    /// <summary>Makes later candidates lose while this gateway's controller starts. Disposing the result ends that.</summary>
    public IAsyncDisposable AnnounceWinner()
    {
        // A lost broker must not stop the controller, which reports the loss itself.
        var work = new TaskGroup(static _ => { });
        work.Add(token => Deadline.TryAsync(s_longestStart, time, inner => AnnounceAsync(Winner, inner), token));
        return work;
    }

    private Task<Bulletin> UntilBeatenAsync(CancellationToken cancellationToken) =>
        bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken).FirstAsync(Beats, cancellationToken).AsTask();

    private bool Beats(Bulletin notice) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetQuestion)?.Ask switch
        {
            Winner => true,
            Candidate => string.CompareOrdinal(notice.Topic.Agent?.Value, self.Value) < 0,
            _ => false,
        };

    // The message is not retained, so it is repeated for candidates that come later.
    private async Task AnnounceAsync(string word, CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = word }, FleetJson.Default.FleetQuestion);
        while (true)
        {
            await bulletin.PostAsync(BulletinTopic.OfFleet(self, BulletinKind.Event), json, cancellationToken);
            await Task.Delay(s_repeat, time, cancellationToken);
        }
    }
}
