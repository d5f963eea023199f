using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>Trains a site's model on new and stored rows, and chooses the learning rate. Not thread-safe.</summary>
/// <remarks>
/// A site learns slowly while it expects help or has new specialists, because a fast network would outpace the specialists. Otherwise,
/// after its data change, it learns at its best rate and adds steps to make up for the slow ones.
/// </remarks>
internal sealed class SiteTraining(CanoeSettings settings, Ensemble ensemble, ExampleStore replay, DemandBook demand, ulong seed)
{
    private const int YoungBatches = 10;
    private const int CatchUpSteps = 2;

    /// <summary>The random numbers that choose the rows to replay.</summary>
    public PortableRandom Random { get; } = new(seed, 1);

    /// <summary>The sum of the learning rate that slow steps have left unused.</summary>
    public float HeldBack { get; set; }

    /// <summary>Learns a batch together with stored rows.</summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="labels">One for each row.</param>
    /// <param name="mayAsk">True if the site asks others for help.</param>
    public void Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, bool mayAsk)
    {
        var isHurried = mayAsk && demand.IsHurried;
        var isWaiting = demand.IsHopeful || ensemble.Stages.Any(stage => stage.Batches < YoungBatches);
        ensemble.Model.LearningRate = isHurried && !isWaiting ? settings.AloneRate : settings.LearningRate;
        HeldBack =
            !isHurried ? 0
            : isWaiting ? HeldBack + settings.AloneRate - settings.LearningRate
            : HeldBack;
        if (ensemble.Model is OwnNetwork)
        {
            // Its twin makes up for slow steps.
            ensemble.Model.LearningRate = demand.IsHopeful || ensemble.Stages.Count > 0 ? settings.LearningRate : settings.AloneRate;
            HeldBack = 0;
        }

        var width = ensemble.Model.FeatureCount;
        var allLabels = new int[labels.Length + settings.ReplayedRows];
        var allRows = new float[allLabels.Length * width];
        samples.CopyTo(allRows);
        labels.CopyTo(allLabels);
        replay.Draw(settings.ReplayedRows, Random, allRows.AsSpan(labels.Length * width), allLabels.AsSpan(labels.Length));
        ensemble.Learn(allRows, allLabels, demand.Frozen);
        for (var step = 0; step < CatchUpSteps && !isWaiting && HeldBack > settings.AloneRate / 2; step++)
        {
            replay.Draw(allLabels.Length, Random, allRows, allLabels);
            ensemble.Learn(allRows, allLabels, demand.Frozen);
            HeldBack -= settings.AloneRate;
        }
    }

    /// <summary>Trains on stored rows only, for the given number of steps.</summary>
    public void Repeat(int steps)
    {
        var labels = new int[2 * settings.ReplayedRows];
        var rows = new float[labels.Length * ensemble.Model.FeatureCount];
        for (var step = 0; step < steps && replay.Draw(labels.Length, Random, rows, labels) > 0; step++)
        {
            ensemble.Learn(rows, labels, demand.Frozen);
        }
    }
}
