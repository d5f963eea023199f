using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>Adds up a model's errors in measured values, row by row. Not thread-safe.</summary>
/// <param name="measured">The rows' values, with their labels.</param>
public sealed class NumberCounter(MeasuredLabels measured)
{
    private readonly Sums[] _labels = [.. measured.Labels.Select(static _ => new Sums())];
    private bool _isFinite = true;

    /// <summary>Counts one row.</summary>
    /// <param name="predicted">What the model says, one value a label, each in its own unit.</param>
    /// <param name="row">Which of the rows; it has all values.</param>
    public void Add(ReadOnlySpan<double> predicted, int row)
    {
        for (var at = 0; at < _labels.Length && _isFinite; at++)
        {
            var place = (row * _labels.Length) + at;
            _isFinite = double.IsFinite(predicted[at]);
            if (_isFinite)
            {
                _labels[at]
                    .Add(
                        measured.Labels[at],
                        measured.Values.Span[place],
                        predicted[at],
                        measured.Last.IsEmpty ? null : measured.Last.Span[place]
                    );
            }
        }
    }

    /// <summary>The errors in each label so far; none where the model gave a value that is not finite.</summary>
    public IReadOnlyList<NumberScore> ToScores() => [.. ToSums().Zip(measured.Labels, static (sums, label) => sums.ToScore(label))];

    /// <summary>What they are made of.</summary>
    internal IReadOnlyList<NumberSums> ToSums() => _isFinite ? [.. _labels.Select(label => label.ToSums(!measured.Last.IsEmpty))] : [];

    private sealed class Sums
    {
        private readonly MomentsCounter _errors = new(),
            _fromMean = new(),
            _fromLast = new(),
            _measured = new();
        private readonly ClassCounter _bins = new(NumberBins.Count);

        public void Add(NumberLabel label, double value, double predicted, double? last)
        {
            _errors.Add(Math.Abs(predicted - value));
            _fromMean.Add(Math.Abs(value - label.Mean));
            if (last is { } known)
            {
                // Whoever knows no last value says the mean.
                _fromLast.Add(Math.Abs(value - (double.IsNaN(known) ? label.Mean : known)));
            }

            _measured.Add(value);
            _bins.Add(NumberBins.Of(label.Scaled(value)), NumberBins.Of(label.Scaled(predicted)));
        }

        public NumberSums ToSums(bool hasLast) =>
            new(
                _errors.ToMoments(),
                _fromMean.ToMoments(),
                hasLast ? _fromLast.ToMoments() : null,
                _measured.ToMoments(),
                _bins.ToMatrix()
            );
    }
}
