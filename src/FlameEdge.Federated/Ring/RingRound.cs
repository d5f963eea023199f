using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Tracks the time of a ring's current round, and the outcome for each member.</summary>
internal sealed class RingRound(RoleContext context, RingLink link, ILedWork? led)
{
    private readonly HashSet<WorkerId> _seen = [];
    private readonly Dictionary<WorkerId, string> _refused = [];
    private readonly Dictionary<WorkerId, (double Own, double Waited)> _readyAfter = [];
    private long _openedAt = context.Time.GetTimestamp();
    private bool _hasTimeLeft;

    /// <summary>How long the ring waits for its members' changes, and then for their sum.</summary>
    public TimeSpan Deadline => led?.Deadline ?? context.Job.Rounds.Deadline;

    /// <summary>The time since the round began.</summary>
    public TimeSpan Elapsed => context.Time.GetElapsedTime(_openedAt);

    /// <summary>The time that counts towards the deadline. It starts again whenever a trainer of this process leaves the queue.</summary>
    public TimeSpan Age => (_hasTimeLeft ? null : context.Queue?.Counted(Elapsed, Deadline)) ?? Elapsed;

    /// <summary>How much longer the round has taken because members waited for a core.</summary>
    public CoreTime? Cores => CoreTime.OfGroup(context, _readyAfter.Values);

    /// <summary>Members whose part of a sum was rejected, with the reason.</summary>
    public IReadOnlyDictionary<WorkerId, string> Refused => _refused;

    /// <summary>Begins a round.</summary>
    public void Open()
    {
        _hasTimeLeft = false;
        _refused.Clear();
        _readyAfter.Clear();
        _seen.Clear();
        _seen.UnionWith(link.Present.Keys);
        _openedAt = context.Time.GetTimestamp();
    }

    /// <summary>Sets the round's age so that <paramref name="left"/> remains until the deadline.</summary>
    public void SetTimeLeft(TimeSpan left)
    {
        _hasTimeLeft = true;
        _openedAt = context.Time.GetTimestamp() - (long)((Deadline - left).TotalSeconds * context.Time.TimestampFrequency);
    }

    /// <summary>Records that a member has come online.</summary>
    public void Saw(WorkerId member) => _seen.Add(member);

    /// <summary>Records that a member's change is ready. The first time counts.</summary>
    public void SawReady(WorkerId member, CoreTime? cores) => _readyAfter.TryAdd(member, CoreTime.Split(Elapsed.TotalSeconds, cores));

    /// <summary>Excludes a member from the round's further sums.</summary>
    public void Refuse(WorkerId member, string reason) => _refused[member] = reason;

    /// <summary>A verdict for each member after a complete sum, sorted by name.</summary>
    public List<WorkerVerdict> Verdicts(RingAttempt sum, RingTable table) =>
        [
            .. link
                .Others.Append(link.Self)
                .OrderBy(member => member.Value, StringComparer.Ordinal)
                .Select(member => VerdictOn(member, sum.Weights.GetValueOrDefault(member.Value), table[member])),
        ];

    private WorkerVerdict VerdictOn(WorkerId member, long samples, RingPlace? place)
    {
        if (samples > 0)
        {
            return new()
            {
                Worker = member.Value,
                Verdict = Verdict.Counted,
                Samples = samples,
                Loss = place?.Loss,
                Seconds = _readyAfter.TryGetValue(member, out var seconds) ? seconds.Own : null,
            };
        }

        var isOnline = member == link.Self || link.Present.ContainsKey(member);
        var (verdict, reason) =
            (_refused.GetValueOrDefault(member) ?? place?.Refusal) is { } why ? (Verdict.Refused, why)
            : isOnline ? (Verdict.Late, $"no change from it within {Deadline.TotalSeconds:0.#} s")
            : _seen.Contains(member) ? (Verdict.Left, "it left, or its gateway was lost, before the sum was complete")
            : (Verdict.Absent, "it was offline in this round");
        return new()
        {
            Worker = member.Value,
            Verdict = verdict,
            Reason = reason,
        };
    }
}
