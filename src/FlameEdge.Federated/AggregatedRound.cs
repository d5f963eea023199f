using System.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Rounds;

namespace FlameEdge.Federated;

/// <summary>A top aggregator's round between the steps <c>aggregate</c> and <c>commit</c>.</summary>
/// <param name="Trace">The round's activity, which ends when the round is stored; null without a listener.</param>
internal sealed record AggregatedRound(CollectedRound Collected, RoundResult Result, Activity? Trace)
{
    public bool HasQuorum => Result.Outcome == RoundOutcome.Completed;
}
