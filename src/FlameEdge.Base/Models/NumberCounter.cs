using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>Adds up a model's errors in measured values, row by row. Not thread-safe.</summary>
/// <param name="measured">The rows' values, with their labels.</param>
public sealed class NumberCounter(MeasuredLabels measured)
{
    private readonly Sums[] _labels = [.. measured.Labels.Select(static label => new Sums(label.ForScores()))];
    private bool _isFinite = true;

    /// <summary>Counts one row.</summary>
    /// <param name="predicted">The model's prediction for each label, in the label's unit.</param>
    /// <param name="row">The index of the row. None of its values may be missing.</param>
    public void Add(ReadOnlySpan<double> predicted, int row)
    {
        for (var at = 0; at < _labels.Length && _isFinite; at++)
        {
            var place = (row * _labels.Length) + at;
            _isFinite = double.IsFinite(predicted[at]);
            if (_isFinite)
            {
                _labels[at].Add(measured.Values.Span[place], predicted[at], measured.Last.IsEmpty ? null : measured.Last.Span[place]);
                if (!measured.LastWeek.IsEmpty)
                {
                    _labels[at]
                        .AddWeek(measured.Values.Span[place], predicted[at], measured.Last.Span[place], measured.LastWeek.Span[place]);
                }
            }
        }
    }

    /// <summary>The errors in each label so far; none if the model gave a value that is not finite.</summary>
    public IReadOnlyList<NumberScore> ToScores() => NumberSums.ScoresOf(ToSums(), measured.Labels);

    /// <summary>The sums behind the errors.</summary>
    internal IReadOnlyList<NumberSums> ToSums() => _isFinite ? [.. _labels.Select(label => label.ToSums(!measured.Last.IsEmpty))] : [];

    private sealed class Sums(NumberLabel label)
    {
        private readonly MomentsCounter _errors = new(),
            _fromMean = new(),
            _fromLast = new(),
            _measured = new();
        private readonly ClassCounter _bins = new(NumberBins.Count);
        private (MomentsCounter Errors, MomentsCounter FromLast, MomentsCounter FromWeek)? _week;

        public void Add(double value, double predicted, double? last)
        {
            if (label.IsClass)
            {
                // In a window, the value is the share of its rows that have the class.
                value = value >= 0.5 ? 1 : 0;
                predicted = predicted >= 0.5 ? 1 : 0;
            }

            _errors.Add(Math.Abs(predicted - value));
            _fromMean.Add(Math.Abs(value - label.Mean));
            if (last is { } known)
            {
                // Without a last value, the mean serves as the simple prediction.
                _fromLast.Add(Math.Abs(value - (double.IsNaN(known) ? label.Mean : known)));
            }

            _measured.Add(value);
            _bins.Add(NumberBins.Of(label.Scaled(value)), NumberBins.Of(label.Scaled(predicted)));
        }

        public void AddWeek(double value, double predicted, double last, double lastWeek)
        {
            if (!label.IsClass && double.IsFinite(last) && double.IsFinite(lastWeek))
            {
                var week = _week ??= (new(), new(), new());
                week.Errors.Add(Math.Abs(predicted - value));
                week.FromLast.Add(Math.Abs(value - last));
                week.FromWeek.Add(Math.Abs(value - lastWeek));
            }
        }

        public NumberSums ToSums(bool hasLast) =>
            new(_errors.ToMoments(), _fromMean.ToMoments(), hasLast ? _fromLast.ToMoments() : null, _measured.ToMoments(), _bins.ToMatrix())
            {
                Week = _week is var (errors, last, week) ? new(errors.ToMoments(), last.ToMoments(), week.ToMoments()) : null,
            };
    }
}
