using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Keeps each member's report on its own workers in memory until its update arrives. A member sends the report first, then the update.
/// </summary>
internal sealed class MemberReports
{
    // Limits how often the model is sent again to a member that never sends its report.
    private const int MaxRequests = 5;
    private readonly Dictionary<WorkerId, (int Round, List<WorkerVerdict> Report)> _known = [];
    private readonly Dictionary<WorkerId, int> _requests = [];

    /// <exception cref="PayloadException">The report cannot be read.</exception>
    public void Keep(MessageArrived arrived) =>
        _known[arrived.Worker] = (
            arrived.Message.Round,
            FederatedJson.Read(arrived.Message.Body.ToArray(), FederatedJson.Default.ListWorkerVerdict)
        );

    /// <summary>Removes and returns the report for a worker's update of a round; null if there is none.</summary>
    public List<WorkerVerdict>? Take(WorkerId worker, int round) =>
        _known.Remove(worker, out var kept) && kept.Round == round ? kept.Report : null;

    /// <summary>
    /// True if an update should be requested again, because its report arrived before this worker restarted. False after too many requests.
    /// </summary>
    public bool MayAskAgain(WorkerId worker) => (_requests[worker] = _requests.GetValueOrDefault(worker) + 1) <= MaxRequests;

    public void Clear()
    {
        _known.Clear();
        _requests.Clear();
    }
}
