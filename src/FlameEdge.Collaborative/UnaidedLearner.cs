using System.Collections.Frozen;
using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>
/// A site's twin: a network with the same start and rows that gets no help, trained at the best rate for learning alone. The site mixes
/// both predictions, weighted by their recent results.
/// </summary>
/// <remarks>
/// A site can fall behind an isolated learner while it waits for help, learns slowly or uses a harmful specialist. The twin reduces that
/// loss. Mixing by decayed likelihoods is dynamic model averaging with forgetting. The weights and the tempering are our design. Not
/// thread-safe.
/// </remarks>
/// <seealso href="https://doi.org/10.1198/TECH.2009.08104">Raftery, Kárný and Ettler 2010, Online prediction under model uncertainty via
/// dynamic model averaging</seealso>
internal sealed class UnaidedLearner : IRemembered
{
    private const double Forgetting = 0.9;

    // The rows of a batch are similar, so each counts as a tenth of an independent row.
    private const double Temper = 0.1;

    // The initial lead, in nats, for a specialist that has just passed the gate.
    private const double InitialLead = 15;
    private const double MaxWeight = 3;
    private readonly ISiteModel _network;
    private readonly Ensemble _alone;
    private readonly CanoeSettings _settings;
    private readonly PortableRandom _random;
    private readonly double[] _seen;
    private double _lead;

    private UnaidedLearner(ISiteModel network, CanoeSettings settings, ulong seed)
    {
        _network = network;
        _settings = settings;
        _alone = new Ensemble(network);
        _random = new PortableRandom(seed, 1);
        _seen = new double[network.ClassCount];
    }

    /// <summary>
    /// Creates the twin of an untrained network. Returns null if no twin is wanted, or if the network cannot be copied.
    /// </summary>
    public static UnaidedLearner? Of(ISiteModel model, CanoeSettings settings, ulong seed)
    {
        if (!settings.KeepsTwin || !settings.Collaborates || (model is not OwnNetwork && !IsDense(model)))
        {
            return null;
        }

        if (model is OwnNetwork own)
        {
            own.Twin.LearningRate = settings.AloneRate;
            return new UnaidedLearner(own.Twin, settings, seed);
        }

        var network = new DenseNetwork([.. model.Layers.Select(layer => layer.Inputs), model.ClassCount])
        {
            WeightDecay = (model as DenseNetwork)?.WeightDecay ?? 0,
            LearningRate = settings.AloneRate,
        };
        network.Load(model.Parameters);
        return new UnaidedLearner(network, settings, seed);
    }

    /// <summary>The twin's network.</summary>
    public ISiteModel Network => _network;

    /// <summary>The twin's network, as an ensemble without specialists.</summary>
    public Ensemble Alone => _alone;

    /// <summary>Restarts the twin from these parameters.</summary>
    public void Begin(ReadOnlySpan<float> parameters) => _network.Load(parameters);

    /// <summary>The weight of the helped model in the site's predictions, in (0, 1).</summary>
    public double HelpedShare => 1 / (1 + Math.Exp(-Temper * _lead));

    /// <summary>
    /// Compares the twin and the helped model on a batch that neither has learned. Classes count equally, as in macro accuracy, but a row
    /// counts at most three times.
    /// </summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="labels">[rows].</param>
    /// <param name="combined">Logits of the helped model, [rows, classes].</param>
    public void Judge(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, ReadOnlySpan<float> combined)
    {
        var classes = _network.ClassCount;
        var own = new float[labels.Length * classes];
        _network.Forward(samples, own);
        for (var label = 0; label < classes; label++)
        {
            _seen[label] = (Forgetting * _seen[label]) + labels.Count(label);
        }

        var share = _seen.Sum() / Math.Max(1, _seen.Count(rows => rows > 0.05)); // One row is forgotten after thirty batches.
        _lead *= Forgetting;
        for (var row = 0; row < labels.Length; row++)
        {
            var label = labels[row];
            var logits = row * classes;
            var gain =
                Logits.LogLikelihood(combined.Slice(logits, classes), label) - Logits.LogLikelihood(own.AsSpan(logits, classes), label);
            _lead += Math.Min(MaxWeight, share / _seen[label]) * gain;
        }
    }

    /// <summary>Favours the helped model, after a specialist was accepted or reactivated.</summary>
    public void Credit() => _lead = Math.Max(_lead, InitialLead);

    /// <summary>Favours the twin, after a specialist was evicted.</summary>
    public void Discredit() => _lead = Math.Min(_lead, -InitialLead);

    /// <summary>Learns a batch with as many replayed rows as the site.</summary>
    public void Learn(ReadOnlySpan<float> samples, ReadOnlySpan<int> labels, ExampleStore replay)
    {
        var rows = new float[samples.Length + (_settings.ReplayedRows * _network.FeatureCount)];
        var all = new int[labels.Length + _settings.ReplayedRows];
        samples.CopyTo(rows);
        labels.CopyTo(all);
        replay.Draw(_settings.ReplayedRows, _random, rows.AsSpan(samples.Length), all.AsSpan(labels.Length));
        _alone.Learn(rows, all, FrozenSet<int>.Empty);
    }

    /// <summary>Replaces the helped model's logits [rows, classes] with the logarithm of the mixed probabilities of both models.</summary>
    public void Join(ReadOnlyMemory<float> samples, Span<float> combined)
    {
        var classes = _network.ClassCount;
        var own = new float[combined.Length];
        _network.Forward(samples, own);
        var helped = (float)HelpedShare;
        for (var i = 0; i < combined.Length; i += classes)
        {
            var mixed = combined.Slice(i, classes);
            var alone = own.AsSpan(i, classes);
            Logits.Softmax(mixed, mixed);
            Logits.Softmax(alone, alone);
            TensorPrimitives.Multiply(mixed, helped, mixed);
            TensorPrimitives.MultiplyAdd(alone, 1 - helped, mixed, mixed);
            foreach (ref var value in mixed)
            {
                value = MathF.Log(Math.Max(value, float.Epsilon)); // The logarithm of 0 would be infinite.
            }
        }
    }

    private static bool IsDense(ISiteModel model)
    {
        var layers = model.Layers;
        return layers.Count > 0
            && layers.All(layer => layer.Convolution is null)
            && layers[0].Inputs == model.FeatureCount
            && layers[^1].Outputs == model.ClassCount
            && layers[^1].End == model.Parameters.Length
            && Enumerable
                .Range(1, layers.Count - 1)
                .All(i => layers[i].Inputs == layers[i - 1].Outputs && layers[i].Offset == layers[i - 1].End);
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        ((IRemembered)_network).Write(writer);
        writer.Random(_random);
        writer.Items(_seen, writer.Number);
        writer.Number(_lead);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        ((IRemembered)_network).Read(reader);
        reader.Random(_random);
        reader.NumbersUpTo(_seen, "it has other classes");
        _lead = reader.Number();
    }
}
