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
    /// <summary>
    /// The duration of a vote. It is longer than a winner needs to connect its controller, so a later candidate finds that controller.
    /// </summary>
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(3);

    private const string Candidate = "candidate";
    private static readonly TimeSpan s_repeat = TimeSpan.FromMilliseconds(250);

    /// <summary>True if no candidate with an alphabetically earlier name appears during the vote.</summary>
    public async Task<bool> WinsAsync(CancellationToken cancellationToken) =>
        !await Deadline.TryAsync(
            Length,
            time,
            token => TaskGroup.RunAsync(token, UntilBeatenAsync, AnnounceCandidateAsync),
            cancellationToken
        );

    private Task<Bulletin> UntilBeatenAsync(CancellationToken cancellationToken) =>
        bulletin
            .WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken)
            .FirstAsync(IsEarlier, cancellationToken)
            .AsTask();

    private bool IsEarlier(Bulletin notice) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetQuestion) is { Ask: Candidate }
        && string.CompareOrdinal(notice.Topic.Agent?.Value, self.Value) < 0;

    // The message is not retained, so it is repeated for candidates that come later.
    private async Task AnnounceCandidateAsync(CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = Candidate }, FleetJson.Default.FleetQuestion);
        while (true)
        {
            await bulletin.PostAsync(BulletinTopic.OfFleet(self, BulletinKind.Event), json, cancellationToken);
            await Task.Delay(s_repeat, time, cancellationToken);
        }
    }
}
