using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Collecting;

/// <summary>Runs one round below an aggregator: sends the model and collects the updates.</summary>
internal interface IRoundCollector
{
    /// <summary>Collects until nobody is waited for or the time is over.</summary>
    /// <param name="terms">The round's.</param>
    /// <param name="model">What the workers start from.</param>
    /// <param name="layout">Of the updates.</param>
    /// <param name="deadline">How long the round may take.</param>
    /// <param name="minimum">The least quorum, whatever the job says.</param>
    /// <param name="cancellationToken">Stops the round.</param>
    Task<CollectedRound> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        TimeSpan deadline,
        int minimum,
        CancellationToken cancellationToken
    );
}
