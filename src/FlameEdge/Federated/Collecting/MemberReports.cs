using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>What members report on those below them, kept in memory until their updates come: each sends its report first, then its update.</summary>
internal sealed class MemberReports
{
    // Who never sends its report gets no model without end.
    private const int MostRequests = 5;
    private readonly Dictionary<WorkerId, (int Round, List<WorkerVerdict> Report)> _known = [];
    private readonly Dictionary<WorkerId, int> _requests = [];

    /// <exception cref="PayloadException">It cannot be read.</exception>
    public void Keep(MessageArrived arrived) =>
        _known[arrived.Worker] = (
            arrived.Message.Round,
            FederatedJson.Read(arrived.Message.Body.ToArray(), FederatedJson.Default.ListWorkerVerdict)
        );

    /// <summary>The report that belongs to an update of a round, and forgets it; null where there is none.</summary>
    public List<WorkerVerdict>? Take(WorkerId worker, int round) =>
        _known.Remove(worker, out var kept) && kept.Round == round ? kept.Report : null;

    /// <summary>True where an update should come again because its report went to this worker before a restart; false where it has come so too often.</summary>
    public bool MayAskAgain(WorkerId worker) => (_requests[worker] = _requests.GetValueOrDefault(worker) + 1) <= MostRequests;

    /// <summary>Forgets all.</summary>
    public void Clear()
    {
        _known.Clear();
        _requests.Clear();
    }
}
