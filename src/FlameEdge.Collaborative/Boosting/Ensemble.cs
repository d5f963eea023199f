using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>
/// The additive model of a target: its own network and one stage for each accepted specialist, all trained together (our design).
/// </summary>
/// <remarks>
/// S is the set of classes with a stage, and L = ln Σ exp(z_j) over the other classes. F_j = z_j for j ∉ S. F_c = η_c z_c + (1 − η_c) L + Σ
/// φ (κ clip(s) + δ) for c ∈ S. When a specialist arrives, η = 0, so it alone sets the probability of its class. Local examples raise η to
/// 1, which hands the class over to the network. Not thread-safe.
/// </remarks>
public sealed class Ensemble
{
    private readonly List<Stage> _stages = [];
    private readonly List<float[]> _scores = [];
    private readonly float[] _trust;
    private readonly bool[] _served;
    private readonly float[] _others;
    private readonly float[] _shares;

    /// <summary>An ensemble of the network alone.</summary>
    public Ensemble(ISiteModel model)
    {
        Model = model;
        _trust = new float[model.ClassCount];
        _served = new bool[model.ClassCount];
        _others = new float[model.ClassCount];
        _shares = new float[model.ClassCount];
    }

    /// <summary>The site's own network.</summary>
    public ISiteModel Model { get; }

    /// <summary>The active stages.</summary>
    public IReadOnlyList<Stage> Stages => _stages;

    /// <summary>The learning rate of the specialists.</summary>
    public float SpecialistRate { get; init; } = 0.02f;

    /// <summary>Stages of a class.</summary>
    public IEnumerable<Stage> Of(int label) => _stages.Where(stage => stage.Label == label);

    /// <summary>True if a class has an active stage.</summary>
    public bool Serves(int label) => _served[label];

    /// <summary>Adds a stage.</summary>
    public void Add(Stage stage)
    {
        _stages.Add(stage);
        _served[stage.Label] = true;
    }

    /// <summary>Removes a stage.</summary>
    public void Remove(Stage stage)
    {
        _stages.Remove(stage);
        _served[stage.Label] = Of(stage.Label).Any();
    }

    /// <summary>η of every class, in [0, 1].</summary>
    public ReadOnlySpan<float> OwnTrust => _trust;

    /// <summary>Sets η of a class, in [0, 1]: how far its own logit is trusted.</summary>
    public void SetOwnTrust(int label, float trust) => _trust[label] = trust;

    /// <summary>
    /// Writes combined logits F of samples [rows, features] to <paramref name="combined"/> [rows, classes] and the network's own to
    /// <paramref name="own"/>.
    /// </summary>
    public void Combine(ReadOnlyMemory<float> samples, Span<float> own, Span<float> combined)
    {
        var classes = Model.ClassCount;
        Model.Forward(samples, own);
        ScoreStages(samples);
        for (var row = 0; row < samples.Length / Model.FeatureCount; row++)
        {
            CombineRow(row, own.Slice(row * classes, classes), combined.Slice(row * classes, classes), without: null);
        }
    }

    /// <summary>The combined logits [rows, classes] of samples [rows, features].</summary>
    internal float[] Combined(ReadOnlyMemory<float> samples)
    {
        var combined = new float[samples.Length / Model.FeatureCount * Model.ClassCount];
        Combine(samples, new float[combined.Length], combined);
        return combined;
    }

    /// <summary>
    /// Returns the log-likelihood that <paramref name="stage"/> gained on the rows last combined. Each probability counts as at least 0.01
    /// (§5.3).
    /// </summary>
    /// <param name="stage">The stage.</param>
    /// <param name="own">Logits of the network alone, [rows, classes].</param>
    /// <param name="combined">Combined logits, [rows, classes].</param>
    /// <param name="labels">[rows].</param>
    /// <param name="weights">The weight of a row of the stage's class, and that of any other row.</param>
    public double Gain(
        Stage stage,
        ReadOnlySpan<float> own,
        ReadOnlySpan<float> combined,
        ReadOnlySpan<int> labels,
        (double OfClass, double OfOthers) weights
    )
    {
        var classes = Model.ClassCount;
        var without = new float[classes];
        var gain = 0.0;
        for (var row = 0; row < labels.Length; row++)
        {
            CombineRow(row, own.Slice(row * classes, classes), without, stage);
            var weight = labels[row] == stage.Label ? weights.OfClass : weights.OfOthers;
            gain +=
                weight
                * (Logits.LogLikelihood(combined.Slice(row * classes, classes), labels[row]) - Logits.LogLikelihood(without, labels[row]));
        }

        return gain;
    }

    /// <summary>Trains the network and all stages for one step on the residual softmax(F) − onehot(y) (§5.4).</summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="labels">[rows].</param>
    /// <param name="frozen">Classes that are not learned now. Their logits get no gradient, and their rows are ignored.</param>
    public void Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, IReadOnlySet<int> frozen)
    {
        if (Model is OwnNetwork network && _stages.Count == 0 && frozen.Count == 0)
        {
            network.Train(samples, labels);
            return;
        }

        var rows = labels.Length;
        var classes = Model.ClassCount;
        var own = new float[rows * classes];
        var gradient = new float[rows * classes];
        Model.Forward(samples, own);
        ScoreStages(samples);
        var slopes = _stages.ConvertAll(_ => new float[rows]);
        for (var row = 0; row < rows; row++)
        {
            var residual = gradient.AsSpan(row * classes, classes);
            Residual(row, own.AsSpan(row * classes, classes), labels[row], frozen, residual);
            TensorPrimitives.Divide(residual, rows, residual);
            for (var i = 0; i < _stages.Count; i++)
            {
                slopes[i][row] = residual[_stages[i].Label];
            }

            HandBack(residual);
        }

        Model.Step(gradient);
        for (var i = 0; i < _stages.Count; i++)
        {
            Descend(_stages[i], slopes[i], i);
        }
    }

    private void ScoreStages(ReadOnlyMemory<float> samples)
    {
        _scores.Clear();
        foreach (var stage in _stages)
        {
            _scores.Add(stage.Score(samples).ToArray());
        }
    }

    private void Residual(int row, ReadOnlySpan<float> own, int label, IReadOnlySet<int> frozen, Span<float> residual)
    {
        if (frozen.Contains(label))
        {
            residual.Clear();
            _shares.AsSpan().Clear();
            return;
        }

        CombineRow(row, own, residual, without: null);
        foreach (var waiting in frozen)
        {
            residual[waiting] = float.NegativeInfinity;
            _shares[waiting] = 0;
        }

        Logits.Softmax(residual, residual);
        residual[label] -= 1;
    }

    // From residuals D of F to gradients of the own logits: dz_c = η_c D_c; dz_j = D_j + q_j Σ (1 − η_c) D_c, with q = softmax over j ∉ S.
    private void HandBack(Span<float> residual)
    {
        if (_stages.Count == 0)
        {
            return;
        }

        var anchored = 0f;
        for (var label = 0; label < residual.Length; label++)
        {
            if (_served[label])
            {
                anchored += (1 - _trust[label]) * residual[label];
                residual[label] *= _trust[label];
            }
        }

        TensorPrimitives.MultiplyAdd(_shares, anchored, residual, residual);
    }

    private void Descend(Stage stage, float[] slopes, int index)
    {
        var offset = 0f;
        for (var row = 0; row < slopes.Length; row++)
        {
            offset += stage.Fade * slopes[row];
            slopes[row] = Math.Abs(_scores[index][row]) < Stage.Clip ? stage.Fade * stage.Slope * slopes[row] : 0;
        }

        stage.Network.LearningRate = SpecialistRate;
        stage.Network.Step(slopes);
        stage.OffsetVelocity = (0.9f * stage.OffsetVelocity) + offset;
        stage.Offset -= 5 * SpecialistRate * stage.OffsetVelocity;
    }

    private void CombineRow(int row, ReadOnlySpan<float> own, Span<float> combined, Stage? without)
    {
        own.CopyTo(combined);
        if (_stages.Count == 0)
        {
            return;
        }

        // Without its only stage, a class is treated like the classes that have none.
        var freed = without is not null && Of(without.Label).Count() == 1 ? without.Label : -1;
        var anchor = Anchor(own, freed);
        for (var label = 0; label < combined.Length; label++)
        {
            if (_served[label] && label != freed)
            {
                combined[label] = (_trust[label] * own[label]) + ((1 - _trust[label]) * anchor);
            }
        }

        for (var i = 0; i < _stages.Count; i++)
        {
            if (_stages[i] != without)
            {
                combined[_stages[i].Label] += _stages[i].Contribution(_scores[i][row]);
            }
        }
    }

    // Calculates L and its gradient q. If every class has a stage, the sum is empty: L = 0, with no gradient.
    private float Anchor(ReadOnlySpan<float> own, int freed)
    {
        for (var label = 0; label < own.Length; label++)
        {
            _others[label] = _served[label] && label != freed ? float.NegativeInfinity : own[label];
        }

        var anchor = Logits.LogSumExp(_others);
        Logits.Softmax(_others, _shares);
        return float.IsNegativeInfinity(anchor) ? 0 : anchor;
    }
}
