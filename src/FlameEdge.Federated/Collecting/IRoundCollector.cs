using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Collecting;

/// <summary>Runs one round below an aggregator: sends the model and collects the updates.</summary>
internal interface IRoundCollector
{
    /// <summary>Collects updates until no worker is awaited or the deadline is over.</summary>
    /// <param name="terms">The round's number and settings.</param>
    /// <param name="model">The model that the workers start from.</param>
    /// <param name="layout">The layout of the updates.</param>
    /// <param name="deadline">How long the round may take.</param>
    /// <param name="minimum">The lowest quorum, even if the job sets a lower one.</param>
    Task<CollectedRound> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        TimeSpan deadline,
        int minimum,
        CancellationToken cancellationToken
    );
}
