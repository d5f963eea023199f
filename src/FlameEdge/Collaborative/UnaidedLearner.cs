using System.Collections.Frozen;
using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>The learner that a site would be if nobody ever helped: the same start and rows, at the rate that is best alone. The site says what both make of a row, each believed by how well it did lately.</summary>
/// <remarks>
/// Waiting for help, learning slowly for its sake and a specialist that harms for a few batches cost the site what the isolated learner has meanwhile; with it beside, they cost a share of that.
/// Mixing by decayed likelihoods is dynamic model averaging with forgetting. Weights and temper are our design. Not thread-safe.
/// </remarks>
/// <seealso href="https://doi.org/10.1198/TECH.2009.08104">Raftery, Kárný and Ettler 2010, Online prediction under model uncertainty via dynamic model averaging</seealso>
internal sealed class UnaidedLearner : IRemembered
{
    private const double Forgetting = 0.9;

    // Rows of a batch resemble each other: as evidence they count for a tenth of what independent ones would.
    private const double Temper = 0.1;

    // A specialist that has just passed the gate is believed before it could earn it, in nats.
    private const double Head = 15;
    private const double MostWeight = 3;
    private readonly DenseNetwork _network;
    private readonly Ensemble _alone;
    private readonly CanoeSettings _settings;
    private readonly PortableRandom _random;
    private readonly double[] _seen;
    private double _lead;

    private UnaidedLearner(DenseNetwork network, CanoeSettings settings, ulong seed)
    {
        _network = network;
        _settings = settings;
        _alone = new Ensemble(network);
        _random = new PortableRandom(seed, 1);
        _seen = new double[network.ClassCount];
    }

    /// <summary>The twin of a network that has not learned here yet; null where none is wanted, or the network is no chain of dense layers.</summary>
    public static UnaidedLearner? Of(ISiteModel model, CanoeSettings settings, ulong seed)
    {
        if (!settings.KeepsTwin || !settings.Collaborates || !IsDense(model))
        {
            return null;
        }

        var network = new DenseNetwork([.. model.Layers.Select(layer => layer.Inputs), model.ClassCount])
        {
            WeightDecay = (model as DenseNetwork)?.WeightDecay ?? 0,
            LearningRate = settings.AloneRate,
        };
        network.Load(model.Parameters);
        return new UnaidedLearner(network, settings, seed);
    }

    /// <summary>Begins anew from these parameters.</summary>
    public void Begin(ReadOnlySpan<float> parameters) => _network.Load(parameters);

    /// <summary>The share of the helped model in what the site says, in (0, 1).</summary>
    public double HelpedShare => 1 / (1 + Math.Exp(-Temper * _lead));

    /// <summary>Compares both on a batch that neither has learned. Every class counts alike, as in macro accuracy, a rare one up to three times.</summary>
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
            _lead += Math.Min(MostWeight, share / _seen[label]) * gain;
        }
    }

    /// <summary>Help has just passed the gate, or come back.</summary>
    public void Credit() => _lead = Math.Max(_lead, Head);

    /// <summary>Help that was in use has been evicted.</summary>
    public void Discredit() => _lead = Math.Min(_lead, -Head);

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

    /// <summary>Makes of the helped model's logits [rows, classes] the logarithm of what both say together.</summary>
    public void Join(ReadOnlyMemory<float> samples, Span<float> combined)
    {
        var classes = _network.ClassCount;
        var own = new float[combined.Length];
        _network.Forward(samples, own);
        var helped = (float)HelpedShare;
        for (var i = 0; i < combined.Length; i += classes)
        {
            var said = combined.Slice(i, classes);
            var alone = own.AsSpan(i, classes);
            Logits.Softmax(said, said);
            Logits.Softmax(alone, alone);
            TensorPrimitives.Multiply(said, helped, said);
            TensorPrimitives.MultiplyAdd(alone, 1 - helped, said, said);
            foreach (ref var value in said)
            {
                value = MathF.Log(Math.Max(value, float.Epsilon)); // A logarithm of 0 is no logit.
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
        foreach (var (label, rows) in reader.Items(reader.Number).Index())
        {
            SnapshotReader.Require(label < _seen.Length, "it has other classes");
            _seen[label] = rows;
        }

        _lead = reader.Number();
    }
}
