using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative;

/// <summary>Tests helpers' whole models on the last batches, and loads one that passes in place of the site's own.</summary>
/// <param name="ensemble">The site's model and specialists.</param>
/// <param name="recent">The rows for the test.</param>
/// <param name="isRevoked">True for the hash of a model that must not be used.</param>
/// <param name="hasTwin">True if an <see cref="UnaidedLearner"/> keeps what the site has learned alone.</param>
internal sealed class ModelIntake(SiteSetup setup, Ensemble ensemble, RecentBatches recent, Func<ulong, bool> isRevoked, bool hasTwin)
{
    // The minimum fall in loss, in nats per row.
    private const float LeastGain = 0.05f;

    private readonly ISiteModel _model = ensemble.Model;
    private readonly List<(ModelPacket Packet, ulong Content)> _waiting = [];

    /// <summary>The hash of the packet whose model was loaded last; null if none was loaded since the site started.</summary>
    public ulong? Loaded { get; private set; }

    /// <summary>Queues a model, which is tested in the next batch.</summary>
    public void Deliver(ModelPacket packet, ulong content) => _waiting.Add((packet, content));

    /// <summary>Tests the queued models, and loads those that pass.</summary>
    public void Install()
    {
        foreach (var (packet, content) in _waiting)
        {
            if (Fits(packet) && LoadIfGood(packet))
            {
                Loaded = content;
            }
        }

        _waiting.Clear();
    }

    private bool Fits(ModelPacket packet) =>
        !isRevoked(packet.ModelHash)
        && packet.InputContract == setup.InputContract
        && packet.LabelIds.SequenceEqual(setup.LabelIds)
        && packet
            .Layers.Select(layer => (layer.Inputs, layer.Units))
            .SequenceEqual(_model.Layers.Select(layer => (layer.Inputs, layer.Outputs)));

    // A twin keeps what the site has learned, so the model only has to beat a random guess. Without a twin, it must beat the site's own
    // model.
    private bool LoadIfGood(ModelPacket packet)
    {
        var (samples, labels) = recent.Rows();
        var before = _model.Parameters.ToArray();
        var maxLoss = hasTwin ? Math.Log(_model.ClassCount) : MeanLoss(samples, labels) - LeastGain;
        _model.Load(packet.Restore());
        var isGood = MeanLoss(samples, labels) <= maxLoss; // False for NaN.
        if (!isGood)
        {
            _model.Load(before);
        }

        return isGood;
    }

    private double MeanLoss(float[] samples, int[] labels)
    {
        var logits = ensemble.Combined(samples);
        var classes = _model.ClassCount;
        double Likelihood(int row) => Logits.LogLikelihood(logits.AsSpan(row * classes, classes), labels[row]);
        return labels.Length == 0 ? 0 : -Enumerable.Range(0, labels.Length).Average(Likelihood);
    }
}
