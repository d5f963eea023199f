using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The server's part of dynamic regularization: h ← h − α |S|/N mean(y − θ); θ ← mean(y) − h/α. All updates have the same weight.
/// </summary>
/// <remarks>N counts all clients, not only those of the round. Otherwise the drift of absent clients would be forgotten.</remarks>
/// <seealso href="https://arxiv.org/abs/2111.04263">Acar et al. 2021, algorithm 1</seealso>
internal sealed class FedDynServer : ServerOptimizer
{
    private readonly float _alpha;
    private readonly Memory<float> _h;

    /// <param name="layout">The model's layout.</param>
    /// <param name="alpha">α, above 0. The clients must use the same value.</param>
    public FedDynServer(ParameterLayout layout, double alpha = 0.01)
        : base(layout)
    {
        _alpha = Require(alpha, alpha > 0, nameof(alpha), "above 0");
        _h = AddState("h");
    }

    public override UpdateWeighting Weighting { get; init; } = UpdateWeighting.Uniform;

    protected override void StepTrained(in RoundChange round, int offset, Span<float> model)
    {
        var h = _h.Span.Slice(offset, model.Length);
        ParameterMath.AddScaled(round.Mean, -_alpha * (float)round.Participation, h);
        ParameterMath.AddScaled(round.Mean, 1, model);
        ParameterMath.AddScaled(h, -1 / _alpha, model);
    }
}
