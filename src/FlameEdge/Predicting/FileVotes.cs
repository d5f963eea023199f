using FlameEdge.Data;
using FlameEdge.Models;
using FlameEdge.Rounds;

namespace FlameEdge.Predicting;

/// <summary>Gives each recording one class: the one with the largest sum of confidence over its windows.</summary>
/// <param name="weights">The confidence in a rare class counts so many times.</param>
/// <param name="thresholds">
/// If given, they choose by the mean probabilities. A window that a low threshold marks has little confidence, and would lose each vote.
/// </param>
internal sealed class FileVotes(
    IMeasuredRows file,
    IReadOnlyList<string> classes,
    IReadOnlyList<float>? weights,
    ClassThresholds? thresholds
)
{
    private readonly ClassCounter _score = new(classes.Count);
    private bool _hasScored;

    /// <summary>The confusion matrix of the files, after all rows are read; null if they have no labels that the model knows.</summary>
    public ConfusionMatrix? Matrix => _hasScored ? _score.ToMatrix().Named(classes) : null;

    /// <summary>The rows with the class of their file. A file's rows come when its last one is predicted.</summary>
    public IEnumerable<PredictedRow> AddTo(IEnumerable<PredictedRow> rows)
    {
        List<PredictedRow> windows = [];
        foreach (var row in rows)
        {
            windows.Add(row);
            if (row.Row + 1 < file.Count && file.RecordingOf(row.Row + 1) == file.RecordingOf(row.Row))
            {
                continue;
            }

            var name = Vote(windows);
            foreach (var window in windows)
            {
                yield return window with
                {
                    FileClass = name,
                };
            }

            windows.Clear();
        }
    }

    private string? Vote(List<PredictedRow> windows)
    {
        var known = windows.FindAll(static window => window.Prediction.Index >= 0);
        var best = thresholds is null ? MostConfident(known) : thresholds.Choose(MeanOf(known)).Index;
        if (best < 0)
        {
            return null;
        }

        if (file.LabelOf(windows[0].Row) is >= 0 and var label)
        {
            _hasScored = true;
            _score.Add(label, best);
        }

        return classes[best];
    }

    private int MostConfident(List<PredictedRow> windows)
    {
        var sums = new double[classes.Count];
        foreach (var found in windows.Select(static window => window.Prediction))
        {
            sums[found.Index] += found.Confidence * ClassWeights.At(weights, found.Index);
        }

        var best = sums.Index().MaxBy(static sum => sum.Item);
        return best.Item == 0 ? -1 : best.Index;
    }

    // NaN without windows.
    private float[] MeanOf(List<PredictedRow> windows) =>
        [.. classes.Select((_, index) => (float)(windows.Sum(window => (double)window.Probabilities.Span[index]) / windows.Count))];
}
