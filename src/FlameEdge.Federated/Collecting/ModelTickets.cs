using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Sends models and verdicts to the workers of an asynchronous job. Each model carries a numbered ticket, which its worker keeps until it
/// answers, leaves or restarts.
/// </summary>
/// <param name="inbox">Lists the workers that are online.</param>
/// <param name="participation">Decides which workers take part.</param>
/// <param name="concurrency">The maximum number of open tickets; null for no limit.</param>
internal sealed class ModelTickets(
    RoleContext context,
    ChannelInbox inbox,
    Participation participation,
    int? concurrency,
    CancellationToken cancellationToken
) : IAsyncDisposable
{
    private readonly BackgroundSends _sends = new(inbox.Source, context.Time, context.Logger, cancellationToken);
    private readonly Dictionary<WorkerId, (long Incarnation, int Count)> _issued = [];

    // Replaced and never changed, because repeated sends read it on other threads.
    private volatile Dictionary<WorkerId, Ticket> _open = [];

    /// <summary>True if no worker has a model to work on.</summary>
    public bool IsEmpty => _open.Count == 0;

    /// <summary>A number that sorts a worker's updates by round, then by ticket.</summary>
    public static long OrderOf(int round, int ticket) => ((long)round << 32) | (uint)ticket;

    /// <summary>How long a worker has had its model; null if it has none.</summary>
    public TimeSpan? AgeOf(WorkerId worker) => _open.TryGetValue(worker, out var ticket) ? AgeOf(ticket) : null;

    /// <summary>The seconds for which each worker has had its model.</summary>
    public Dictionary<string, double> Unanswered() =>
        _open.ToDictionary(entry => entry.Key.Value, entry => AgeOf(entry.Value).TotalSeconds, StringComparer.Ordinal);

    /// <summary>Sends the step's model to the workers that take part and have none, up to the concurrency.</summary>
    /// <param name="taken">The order of each worker's last counted update.</param>
    public void TopUp(OpenStep step, IReadOnlyDictionary<string, long> taken)
    {
        foreach (var moved in _open.Keys.Where(worker => !participation.Has(worker, step.Terms)))
        {
            Close(moved);
        }

        var candidates = inbox
            .Present.Values.Where(peer => step.Updates.Choice?.Has(peer.Worker) != false && participation.Has(peer.Worker, step.Terms))
            .OrderBy(peer => peer.Worker.Value, StringComparer.Ordinal);
        foreach (var peer in candidates)
        {
            if (_open.TryGetValue(peer.Worker, out var ticket) && ticket.Incarnation == peer.Incarnation)
            {
                continue;
            }

            if (_open.Count(entry => entry.Key != peer.Worker) >= (concurrency ?? int.MaxValue))
            {
                return;
            }

            Send(step, peer.Worker, Issue(step.Terms.Round, peer, taken.GetValueOrDefault(peer.Worker.Value)));
        }
    }

    /// <summary>Closes the ticket of a worker that has answered or left.</summary>
    public void Close(WorkerId worker)
    {
        var others = new Dictionary<WorkerId, Ticket>(_open);
        others.Remove(worker);
        _open = others;
    }

    /// <summary>Closes all tickets.</summary>
    public void Clear() => _open = [];

    /// <summary>Answers an update that started from the model of <paramref name="round"/>.</summary>
    public void SendVerdict(WorkerId worker, int round, VerdictHead verdict) =>
        _sends.SendVerdict(worker, round, verdict, () => IsOnline(worker));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    private static int NumberOf(long order) => (int)(uint)order;

    private TimeSpan AgeOf(Ticket ticket) => context.Time.GetElapsedTime(ticket.SentAt);

    private bool IsOnline(WorkerId worker) => inbox.Source.Peers.Any(peer => peer.Worker == worker);

    private Ticket Issue(int round, Peer peer, long lastTaken)
    {
        var isKnown = _issued.TryGetValue(peer.Worker, out var former) && former.Incarnation == peer.Incarnation;
        var number = isKnown ? former.Count + 1 : Math.Max(former.Count + 1, NumberOf(lastTaken) + 1);
        _issued[peer.Worker] = (peer.Incarnation, number);
        var ticket = new Ticket(round, number, peer.Incarnation, context.Time.GetTimestamp());
        _open = new(_open) { [peer.Worker] = ticket };
        return ticket;
    }

    private void Send(OpenStep step, WorkerId worker, Ticket ticket)
    {
        var body = step.Model;
        step.Updates.Sent(body.Length);
        var terms = step.Terms.Head(context.Job.Rounds.Deadline, null) with { Ticket = ticket.Number };
        var head = FederatedJson.Write(terms, FederatedJson.Default.ModelHead);
        _sends.Send(
            worker,
            () =>
                new Message
                {
                    Kind = MessageKind.Model,
                    Round = ticket.Round,
                    Head = head,
                    Body = body,
                },
            () => _open.TryGetValue(worker, out var current) && current == ticket && IsOnline(worker),
            refusal => inbox.NoteRefusal(worker, refusal, spare: inbox.Present.Count - 1)
        );
    }

    private readonly record struct Ticket(int Round, int Number, long Incarnation, long SentAt);
}
