using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Collecting;

/// <summary>The identity and settings of a round, fixed before its first update exists.</summary>
/// <param name="Run">The aggregator's run.</param>
/// <param name="Round">The round's number, from 1.</param>
/// <param name="Base">SHA-256 of the model's values.</param>
/// <param name="Step">The fixed-point scale of the sum.</param>
/// <param name="Ticket">Below an asynchronous top aggregator, the number of the request that the round answers; otherwise 0.</param>
/// <param name="Plan">The number of the coordinator's plan that the round follows; 0 without a coordinator.</param>
/// <param name="Pace">The loss threshold and deadline that a sampler sets for the clients; null without a sampler.</param>
internal sealed record RoundTerms(string Run, int Round, string Base, SumStep Step, int Ticket = 0, int Plan = 0, Pace? Pace = null)
{
    /// <summary>The trace that the round belongs to; null if the round is not traced.</summary>
    public string? Traceparent { get; init; }

    /// <summary>Set if a replica collects the round in place of the others of its group; null otherwise.</summary>
    public Takeover? Takeover { get; init; }

    /// <summary>The layout of the updates; null if it is that of the model.</summary>
    public UpdateForm? Update { get; init; }

    /// <inheritdoc cref="ModelHead.WithHeldOut"/>
    public bool WithHeldOut { get; init; }

    /// <summary>The head of a model that is sent <paramref name="elapsed"/> after the start of the round.</summary>
    public ModelHead Head(TimeSpan remaining, string? against, TimeSpan elapsed = default) =>
        new()
        {
            Run = Run,
            Base = Base,
            Against = against,
            Ticket = Ticket,
            Plan = Plan,
            Takeover = Takeover,
            Update = Update,
            WithHeldOut = WithHeldOut,
            LossThreshold = Pace?.LossThreshold,
            PaceSeconds = Pace?.Deadline is { } pace ? Math.Max(0, (pace - elapsed).TotalSeconds) : null,
            RemainingSeconds = Math.Max(0, remaining.TotalSeconds),
            StepExponent = Step.Exponent,
            WeightLimit = Step.WeightLimit,
            LargestValue = Step.LargestValue,
            Statistics = Step.Statistics is (var from, > 0 and var count) ? [from, count] : null,
            Traceparent = Traceparent,
        };
}
