using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The server's part of SCAFFOLD: x ← x + η mean(y − x); c ← c + |S|/N mean(cᵢ⁺ − cᵢ). All updates have the same weight, and c is sent with
/// the model.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1910.06378">Karimireddy et al. 2020, algorithm 1, lines 16 and 17 (equation 5)</seealso>
internal sealed class ScaffoldServer : ServerOptimizer
{
    private readonly float _eta;
    private readonly Memory<float> _c;

    /// <param name="layout">The model's layout.</param>
    /// <param name="eta">η of the server, above 0.</param>
    public ScaffoldServer(ParameterLayout layout, double eta = 1)
        : base(layout)
    {
        _eta = Require(eta, eta > 0, nameof(eta), "above 0");
        _c = AddState("c");
    }

    public override UpdateWeighting Weighting { get; init; } = UpdateWeighting.Uniform;

    public override ReadOnlyMemory<float> Shared => _c;

    protected override bool NeedsSecond => true;

    protected override void StepTrained(in RoundChange round, int offset, Span<float> model)
    {
        ParameterMath.AddScaled(round.Mean, _eta, model);
        ParameterMath.AddScaled(round.MeanSecond, (float)round.Participation, _c.Span.Slice(offset, model.Length));
    }
}
