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
    private const string HasJobs = "has-jobs";

    // A vote lasts until the candidate has received so many of its own messages, which usually takes 3 s. A timer could expire before a
    // slow gateway has received the messages of the others.
    private const int Echoes = 13;
    private static readonly TimeSpan s_repeat = TimeSpan.FromMilliseconds(250);

    // The broker's access rules may keep a candidate's own messages from it.
    private static readonly TimeSpan s_longestVote = TimeSpan.FromMinutes(1);

    // If the winner's controller cannot connect for so long, another gateway may try.
    private static readonly TimeSpan s_longestStart = TimeSpan.FromMinutes(10);

    // On a slow gateway, a connected controller needs far longer than a vote until it answers.
    private static readonly TimeSpan s_firstAnswer = TimeSpan.FromSeconds(30);

    private readonly TaskCompletionSource _connected = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>True if neither a winner nor a candidate with an alphabetically earlier name appears during the vote.</summary>
    public async Task<bool> WinsAsync(CancellationToken cancellationToken)
    {
        var isBeaten = false;
        await Deadline.TryAsync(
            s_longestVote,
            time,
            token => TaskGroup.RunAsync(token, ListenAsync, inner => AnnounceAsync(Candidate, inner)),
            cancellationToken
        );
        return !isBeaten;

        async Task ListenAsync(CancellationToken token) => isBeaten = await IsBeatenAsync(token);
    }

    /// <summary>Makes later candidates lose while this gateway's controller starts. Disposing the result ends that.</summary>
    public IAsyncDisposable AnnounceWinner()
    {
        // A lost broker must not stop the controller, which reports the loss itself.
        var work = new TaskGroup(static _ => { });
        work.Add(token => TaskGroup.RunAsync(token, UntilStartedAsync, inner => AnnounceAsync(Winner, inner)));
        return work;
    }

    /// <summary>Records that this gateway's controller has connected, so that the announcement ends soon.</summary>
    public void MarkConnected() => _connected.TrySetResult();

    /// <summary>Asks a gateway whose controller has no jobs to leave the controller to this one.</summary>
    public Task AskForControllerAsync(CancellationToken cancellationToken) => PostAsync(HasJobs, cancellationToken);

    /// <summary>Returns when a gateway with jobs asks for the controller, and <paramref name="mayGiveWay"/> allows it.</summary>
    public async Task UntilAskedAsync(Func<CancellationToken, Task<bool>> mayGiveWay, CancellationToken cancellationToken) =>
        await bulletin
            .WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken)
            .FirstAsync(async (notice, token) => WordOf(notice) == HasJobs && await mayGiveWay(token), cancellationToken);

    private async Task UntilStartedAsync(CancellationToken cancellationToken)
    {
        if (await Deadline.TryAsync(s_longestStart, time, _connected.Task.WaitAsync, cancellationToken))
        {
            await Task.Delay(s_firstAnswer, time, cancellationToken);
        }
    }

    private async Task<bool> IsBeatenAsync(CancellationToken cancellationToken)
    {
        var echoes = 0;
        var last = await bulletin
            .WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken)
            .FirstAsync(notice => Beats(notice) || (IsEcho(notice) && ++echoes == Echoes), cancellationToken);
        return Beats(last);
    }

    private static string? WordOf(Bulletin notice) => FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetQuestion)?.Ask;

    private bool IsEcho(Bulletin notice) => notice.Topic.Agent == self && WordOf(notice) == Candidate;

    private bool Beats(Bulletin notice) =>
        WordOf(notice) switch
        {
            Winner => true,
            Candidate => string.CompareOrdinal(notice.Topic.Agent?.Value, self.Value) < 0,
            _ => false,
        };

    // The message is not retained, so it is repeated for candidates that come later.
    private async Task AnnounceAsync(string word, CancellationToken cancellationToken)
    {
        while (true)
        {
            await PostAsync(word, cancellationToken);
            await Task.Delay(s_repeat, time, cancellationToken);
        }
    }

    private Task PostAsync(string word, CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = word }, FleetJson.Default.FleetQuestion);
        return bulletin.PostAsync(BulletinTopic.OfFleet(self, BulletinKind.Event), json, cancellationToken);
    }
}
