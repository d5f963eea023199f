using System.Globalization;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Numbers;

/// <summary>
/// Decides whether a new model of measured values may replace the one in use. Its mean absolute error must not be larger.
/// </summary>
internal sealed class NumberTrial(INumberModel current, INumberModel tried)
{
    // For each label of the model in use, its index in the new model.
    private readonly int[] _places = ColumnPlaces.Of(
        [.. current.Labels.Select(static label => label.Column)],
        [.. tried.Labels.Select(static label => label.Column)]
    );
    private readonly (double Current, double Tried, int Count)[] _errors = new (double, double, int)[current.Labels.Count];
    private int _silent;

    /// <summary>The age of the oldest window that affects the prediction of either model.</summary>
    public TimeSpan Reach { get; } = new[] { WindowComparison.ReachOf(current), WindowComparison.ReachOf(tried) }.Max();

    /// <summary>The number of windows for which both models have an error.</summary>
    public int Windows => _errors.Max(static error => error.Count);

    /// <summary>
    /// Adds the errors of both models on a device's windows. Unusual windows do not count, because no model should predict them.
    /// </summary>
    /// <param name="rows">The windows, oldest first.</param>
    /// <param name="since">Only windows from this time on count.</param>
    public void Take(IReadOnlyList<HistoryRow> rows, DateTimeOffset since)
    {
        if (_places.Contains(-1))
        {
            return;
        }

        var old = Compared(current, rows);
        var other = Compared(tried, rows);
        foreach (var (row, shown) in rows.Index().Where(row => row.Item.Time >= since && !row.Item.IsUnusual))
        {
            for (var label = 0; label < _places.Length; label++)
            {
                var former = Math.Abs(old[row].Differences[label]);
                var error = Math.Abs(other[row].Differences[_places[label]]);
                if (float.IsFinite(former) && float.IsFinite(error))
                {
                    _errors[label] = (_errors[label].Current + former, _errors[label].Tried + error, _errors[label].Count + 1);
                }
                else if (float.IsFinite(former))
                {
                    _silent++;
                }
            }
        }
    }

    /// <summary>The reason why the new model is rejected; null if it is accepted.</summary>
    public string? Fault()
    {
        if (_places.IndexOf(-1) is >= 0 and var gone)
        {
            return $"it does not predict '{current.Labels[gone].Column}'";
        }

        // A few missing predictions are allowed, because older values that only one model needs may be missing at times.
        var count = _errors.Sum(static error => error.Count);
        if (_silent > count)
        {
            return $"it has no answer for {_silent} of the last {_silent + count} windows";
        }

        // All labels have equal weight, because each error is divided by its label's deviation.
        var worse = _errors
            .Select((error, label) => error.Count == 0 ? 0 : (error.Tried - error.Current) / error.Count / current.Labels[label].Deviation)
            .ToList();
        if (!(worse.Sum() > 0))
        {
            return null;
        }

        var most = worse.IndexOf(worse.Max());
        var label = current.Labels[most];
        var found = _errors[most];
        return string.Create(
            CultureInfo.InvariantCulture,
            $"its mean error in '{label.Column}' over {found.Count} windows is {found.Tried / found.Count:G4}{Unit(label.Unit)}, "
                + $"and that of the current model is {found.Current / found.Count:G4}{Unit(label.Unit)}"
        );
    }

    private static string Unit(string? unit) => unit is null ? string.Empty : $" {unit}";

    private static IReadOnlyList<ComparedWindow> Compared(INumberModel model, IReadOnlyList<HistoryRow> rows) =>
        new WindowComparison(model).Take(rows, TimeSpan.Zero, DateTimeOffset.UnixEpoch);
}
