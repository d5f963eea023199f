using FlameEdge.Federated.Fairness;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The server's part of FedGFT: x ← x + η D. The mean of the clients' fairness terms is sent with the next model, so each client knows how
/// the overall bias changes.
/// </summary>
/// <param name="layout">The model's layout.</param>
/// <param name="eta">η of the server, above 0.</param>
/// <seealso href="https://arxiv.org/abs/2305.09931">Wang et al. 2023</seealso>
internal sealed class FedGftServer(ParameterLayout layout, double eta = 1) : IServerOptimizer
{
    private readonly FedAvg _average = new(layout, eta);
    private readonly float[] _terms = new float[FairnessTerms.Count];

    public UpdateWeighting Weighting => _average.Weighting;

    public IReadOnlyList<StateVector> State => [new("fairness", _terms)];

    public ReadOnlyMemory<float> Shared => _terms;

    public void Step(in RoundChange round, Span<float> model)
    {
        if (round.MeanBeside.Length != _terms.Length)
        {
            throw new ArgumentException(
                $"{round.MeanBeside.Length} values came beside the change, and FedGFT has {_terms.Length} terms",
                nameof(round)
            );
        }

        _average.Step(round, model);
        round.MeanBeside.CopyTo(_terms);
    }
}
