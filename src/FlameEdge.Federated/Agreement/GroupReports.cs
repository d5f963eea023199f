using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models.Description;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Agreement;

/// <summary>The upper side of an agreement. It collects the data reports of a group, and answers each one, even a late one.</summary>
internal sealed partial class GroupReports(JobPlan plan, AgreeingChannel channel, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    // An answer and a presence note cross even a slow line in this time. After it, a ring only gets its first model twice.
    private static readonly TimeSpan s_longestLeaving = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, SourceReport> _reports = new(StringComparer.Ordinal);
    private readonly HashSet<(WorkerId Worker, long Incarnation)> _reported = [];
    private readonly Dictionary<WorkerId, Peer> _present = [];
    private readonly BackgroundSends _sends = new(channel, time, logger, CancellationToken.None);

    /// <summary>The received reports, in the order of the plan's workers.</summary>
    public IReadOnlyList<SourceReport> Reports =>
        [
            .. plan
                .Workers.Select(worker => worker.Dataset?.Value)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Select(_reports.GetValueOrDefault)
                .OfType<SourceReport>()
                .Select(report => HasSettledMember ? report.With(DefaultScale.Withdraw) : report),
        ];

    /// <summary>
    /// The total sample count that the group's members announced. It counts rows, or workers if all have the same weight.
    /// </summary>
    public long Samples => _present.Values.Sum(peer => peer.Card.Samples);

    /// <summary>The members that did not join before the wait for the group ended.</summary>
    public IReadOnlySet<WorkerId> Missed { get; private set; } = new HashSet<WorkerId>();

    private RoundSpec Rounds => plan.Job.Rounds;

    // Such a member asks for no description, so it would not scale its rows.
    private bool HasSettledMember { get; set; }

    private IEnumerable<WorkerPlan> Cohort =>
        plan.Members(channel.Endpoint.Channel, channel.Endpoint.Group, channel.Endpoint.OtherRole)
            .Where(worker => worker.Id != channel.Endpoint.Self);

    // The workers of a ring are represented by one member.
    private ChannelSpec? Ring =>
        channel.Endpoint.Role == channel.Endpoint.OtherRole
            ? null
            : plan.Job.Graph.Channels.FirstOrDefault(spec => spec.Has(channel.Endpoint.OtherRole, FunctionTags.RingAllReduce));

    /// <summary>Waits for the group and for the reports that are due. A late worker gets the answer when its report arrives.</summary>
    public async Task GatherAsync(CancellationToken cancellationToken)
    {
        await channel.JoinAsync(new PeerCard(0), cancellationToken);
        var start = time.GetTimestamp();
        while (LeftOf(time.GetElapsedTime(start)) is var left && left > TimeSpan.Zero)
        {
            Take(await channel.NextAsync(left, cancellationToken));
        }

        HasSettledMember = _present.Values.Any(static peer => peer.Card.Data != PeerCard.Open);
        Missed = Cohort.Select(worker => worker.Id).Where(worker => !_present.ContainsKey(worker)).ToHashSet();
    }

    /// <summary>Handles a report, and keeps every other event for the role.</summary>
    public void Take(ChannelEvent? item)
    {
        if (item is MessageArrived arrived && DataMessage.HeadOf(arrived.Message)?.Step == DataHead.Report)
        {
            using (arrived)
            {
                Take(arrived);
            }
        }
        else if (item is not null)
        {
            Note(item);
            channel.Hold(item);
        }
    }

    /// <summary>
    /// The time left to wait for the group. At first it waits for all members and their reports. After one deadline it waits only for the
    /// reports of those present, and after a second one it stops.
    /// </summary>
    public TimeSpan LeftOf(TimeSpan elapsed)
    {
        var ring = Ring;
        var expected = CountOf(Cohort.Select(worker => worker.Id));
        var here = CountOf(_present.Keys);
        var silent = _present.Values.Count(peer => peer.Card.Data == PeerCard.Open && !_reported.Contains((peer.Worker, peer.Incarnation)));
        if (silent == 0 && here >= expected)
        {
            return TimeSpan.Zero;
        }

        // Canoe sites can work without the other sites, so one is enough.
        var isChosen = plan.Job.Graph.Channels.Any(spec =>
            spec.Name == channel.Endpoint.Channel
            && (spec.Selector.Kind != SelectorSpec.All || spec.Has(channel.Endpoint.Role, FunctionTags.Exchange))
        );
        var needed = isChosen ? 1 : Rounds.QuorumOf(expected);
        var bound =
            here - silent < needed ? Rounds.Patience
            : silent == 0 ? Rounds.Deadline
            : Rounds.Deadline * 2;
        return (bound < Rounds.Patience ? bound : Rounds.Patience) - elapsed;

        int CountOf(IEnumerable<WorkerId> workers) =>
            ring is null ? workers.Count() : workers.Select(worker => plan.Find(worker)?.Groups[ring.Name]).Distinct().Count();
    }

    /// <summary>Sends the description to all workers that have reported, and to each that reports later.</summary>
    /// <param name="description">The merged description; empty if each agent uses only its own file.</param>
    /// <param name="refused">Datasets that cannot take part, with the reason.</param>
    public void Answer(byte[] description, IReadOnlyDictionary<string, string> refused)
    {
        var message = DataMessage.Of(description, refused);
        channel.LateReport = late =>
        {
            Take(late);
            Send(late.Worker, message);
        };
        foreach (var (worker, _) in _reported)
        {
            Send(worker, message);
        }
    }

    /// <summary>
    /// Waits until the members that asked for their rings have left, as they do after <see cref="Answer"/>. A model that is sent before
    /// would cross their lines in vain.
    /// </summary>
    public async Task AwaitRingsLeavingAsync(CancellationToken cancellationToken)
    {
        var leaving = _present
            .Values.Where(peer => Ring is not null && _reported.Contains((peer.Worker, peer.Incarnation)))
            .Select(static peer => peer.Worker)
            .ToHashSet();
        var start = time.GetTimestamp();
        while (
            leaving.Count > 0
            && s_longestLeaving - time.GetElapsedTime(start) is var left
            && left > TimeSpan.Zero
            && await channel.NextAsync(left, cancellationToken) is { } item
        )
        {
            if (item is MessageArrived arrived && DataMessage.HeadOf(arrived.Message)?.Step == DataHead.Report)
            {
                using (arrived)
                {
                    channel.LateReport?.Invoke(arrived);
                }

                continue;
            }

            if (item is PeerLeft)
            {
                leaving.Remove(item.Worker);
            }

            channel.Hold(item);
        }
    }

    /// <summary>Adds this worker's own report.</summary>
    public void Add(SourceReport report) => _reports[report.From] = report;

    /// <summary>Sends to a member for as long as it is present.</summary>
    public void Send(WorkerId worker, Message message) =>
        _sends.Send(worker, () => message, () => channel.Peers.Any(peer => peer.Worker == worker));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    private void Take(MessageArrived arrived)
    {
        try
        {
            foreach (var report in DataMessage.ReportsOf(arrived.Message))
            {
                _reports[report.From] = report;
            }
        }
        catch (PayloadException error)
        {
            // The sender still gets the answer, and then checks whether its file fits the description.
            LogUnreadable(logger, arrived.Worker.Value, error.Message);
        }

        _reported.Add((arrived.Worker, arrived.Incarnation));
    }

    private void Note(ChannelEvent item)
    {
        if (item is PeerJoined joined)
        {
            _present[joined.Worker] = joined.Peer;
        }
        else if (item is PeerLeft)
        {
            _present.Remove(item.Worker);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "the report of {Worker} on its data cannot be read: {Cause}")]
    private static partial void LogUnreadable(ILogger logger, string worker, string cause);
}
