using FlameEdge.Federated.Exchange;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Holds the verdicts of a round until their updates are stored. Updates that wait together share one commit.</summary>
internal sealed class WaitingVerdicts(UpdateIntake intake, ModelDelivery delivery, CollectedRound round, TimeProvider time) : IDisposable
{
    // Limits the rows of a commit to about 1 MB, and limits how long a busy channel can delay it.
    private const int MaxEvents = 64;

    private readonly List<(WorkerId Worker, int Round, VerdictHead Verdict)> _verdicts = [];
    private int _events;

    /// <summary>True if all counted updates are stored.</summary>
    public bool IsEmpty => _verdicts.Count == 0;

    /// <summary>Holds a verdict.</summary>
    public void Add(WorkerId worker, int number, VerdictHead verdict) => _verdicts.Add((worker, number, verdict));

    /// <summary>
    /// Stores the updates and sends their verdicts, unless another event waits and the batch has room. Call it after each event.
    /// </summary>
    public Task ReviewAsync(bool hasNext, CancellationToken cancellationToken) =>
        IsEmpty || (hasNext && ++_events < MaxEvents) ? Task.CompletedTask : ConfirmAsync(cancellationToken);

    /// <summary>Stores the updates, then sends their verdicts.</summary>
    public async Task ConfirmAsync(CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        await intake.CommitAsync(cancellationToken);
        round.Busy += time.GetElapsedTime(began);
        _verdicts.ForEach(held => delivery.SendVerdict(held.Worker, held.Round, held.Verdict));
        _verdicts.Clear();
        _events = 0;
    }

    /// <summary>Drops the uncommitted updates of an abandoned round, so that the next round does not commit them.</summary>
    public void Dispose() => intake.DropWaiting();
}
