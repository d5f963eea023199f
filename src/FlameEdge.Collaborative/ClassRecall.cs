using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Drift;

namespace FlameEdge.Collaborative;

/// <summary>Measures how well a site knows each class, for its record. Not thread-safe.</summary>
/// <param name="lender">The model that the site's help is extracted from.</param>
/// <param name="replay">Counts the labelled rows of each class.</param>
internal sealed class ClassRecall(Ensemble lender, ExampleStore replay)
{
    /// <summary>The number of steps between two measurements. Measuring one class costs about a sixth of a step.</summary>
    public const int MeasureEvery = 5;

    // While a class comes, its recall is a running mean over about this many of its rows.
    private const int RecallRows = 50;

    private const int MeasuredRows = 32;

    /// <summary>The recall of each class, in [0, 1].</summary>
    public double[] Values { get; } = new double[replay.ClassCount];

    /// <summary>Counts a batch that has not been stored or learned yet.</summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="labels">[rows].</param>
    /// <param name="answered">A model and its logits [rows, classes] for this batch. They are used if it is the lender.</param>
    public void Add(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, (Ensemble Model, float[] Logits) answered)
    {
        var logits = answered.Model == lender ? answered.Logits : lender.Combined(samples);
        for (var row = 0; row < labels.Length; row++)
        {
            var label = labels[row];
            Values[label] += ((IsRight(logits, row, label) ? 1 : 0) - Values[label]) / Math.Min(replay.Seen(label) + 1, RecallRows);
        }
    }

    /// <summary>Measures the classes that no longer come on their stored rows, once in a few batches.</summary>
    /// <remarks>The site goes on learning such a class, so the recall from the time of its fault says little.</remarks>
    public void MeasureAbsent(long batch, ExampleStore stored, RecentBatches recent) =>
        Measure(stored, batch % MeasureEvery == 0 ? stored.Classes.Where(label => recent.Seen(label) == 0) : []);

    /// <summary>Measures classes on their stored rows.</summary>
    public void Measure(ExampleStore stored, IEnumerable<int> labels)
    {
        foreach (var label in labels)
        {
            var rows = stored.Spaced(label, MeasuredRows);
            var logits = lender.Combined(BinaryTraining.Stack(rows));
            Values[label] = Enumerable.Range(0, rows.Length).Average(row => IsRight(logits, row, label) ? 1.0 : 0);
        }
    }

    private bool IsRight(float[] logits, int row, int label) =>
        TensorPrimitives.IndexOfMax<float>(logits.AsSpan(row * Values.Length, Values.Length)) == label;
}
