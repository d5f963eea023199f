using System.Numerics.Tensors;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative;

/// <summary>Watches a site's predictions for signs that its data has changed. Not thread-safe.</summary>
/// <param name="classes">The number of classes.</param>
/// <param name="settings">The site's settings.</param>
/// <param name="trigger">Detects a rise of errors.</param>
/// <param name="replay">Counts the labelled rows of each class.</param>
/// <param name="demand">Gets the start of each batch, and its alarm.</param>
internal sealed class SiteWatch(int classes, CanoeSettings settings, IDriftDetector trigger, ExampleStore replay, DemandBook demand)
{
    private readonly BroadDrift _broad = new(settings.BorrowAtRise);
    private readonly HistogramTrigger _histogram = new(classes);

    /// <summary>The last batches with labels.</summary>
    public RecentBatches Recent { get; } = new(classes);

    /// <summary>True if the site got a row of the last labelled batch wrong.</summary>
    public bool HadErrors { get; private set; }

    /// <summary>The parts that a snapshot stores, in the stored order.</summary>
    public IEnumerable<IRemembered> Stored => new object[] { Recent, trigger, _broad }.OfType<IRemembered>();

    /// <summary>Compares the logits [rows, classes] of a batch with its labels. Call it before the rows are stored.</summary>
    /// <returns>Whether the trigger fired, and whether errors have risen in the known classes.</returns>
    public (bool Alarm, bool IsBroad) AddLabelled(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, float[] logits)
    {
        var predicted = Predicted(logits);
        var alarm = false;
        var knownRows = 0;
        var knownErrors = 0;
        for (var row = 0; row < labels.Length; row++)
        {
            var label = labels[row];
            var error = predicted[row] == label ? 0 : 1;
            alarm |= trigger.Add(error);
            if (replay.Seen(label) >= DemandBook.KnownFrom)
            {
                knownRows++;
                knownErrors += error;
            }
        }

        HadErrors = !labels.SequenceEqual(predicted);
        Recent.Add(samples, labels, predicted);
        demand.Begin(labels, replay.Seen, alarm);
        return (alarm, _broad.Add(knownRows, knownErrors, demand.IsHurried));
    }

    /// <summary>Takes the logits [rows, classes] of a batch without labels. True if the mix of predicted classes has changed.</summary>
    public bool AddUnlabelled(float[] logits)
    {
        var predicted = Predicted(logits);
        demand.Begin([], replay.Seen, alarm: false);
        return _histogram.Add(predicted);
    }

    private int[] Predicted(float[] logits)
    {
        var predicted = new int[logits.Length / classes];
        for (var row = 0; row < predicted.Length; row++)
        {
            predicted[row] = TensorPrimitives.IndexOfMax<float>(logits.AsSpan(row * classes, classes));
        }

        return predicted;
    }
}
