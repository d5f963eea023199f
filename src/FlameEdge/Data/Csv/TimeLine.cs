using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Data.Csv;

/// <summary>The rows of one file in time: finds the row that was measured so much earlier or later than another one.</summary>
internal sealed class TimeLine
{
    private readonly string _path;
    private readonly double[] _times;

    // Rows of one device without a step back: a clock that is set back in autumn shows an hour twice.
    private readonly List<List<int>> _stretches = [];

    // Half of the usual distance between two rows.
    private readonly double _tolerance;

    private TimeLine(string path, double[] times, TextColumn? devices)
    {
        (_path, _times) = (path, times);
        var (open, steps) = (new Dictionary<int, List<int>>(), new List<double>());
        for (var row = 0; row < times.Length; row++)
        {
            if (double.IsNaN(times[row]))
            {
                continue;
            }

            var device = devices?.Code(row) ?? 0;
            if (!open.TryGetValue(device, out var stretch) || times[stretch[^1]] > times[row])
            {
                _stretches.Add(open[device] = stretch = []);
            }
            else if (times[row] > times[stretch[^1]])
            {
                steps.Add(times[row] - times[stretch[^1]]);
            }

            stretch.Add(row);
        }

        steps.Sort();
        _tolerance = steps.Count == 0 ? 0 : steps[steps.Count / 2] / 2;
    }

    /// <summary>Reads the times of a file.</summary>
    /// <param name="columns">Those that say when a row was measured.</param>
    /// <param name="table">The file.</param>
    /// <param name="partColumn">The column that tells devices apart; null where the file is one's.</param>
    /// <exception cref="DatasetException">A column is missing or holds no times.</exception>
    public static TimeLine Of(IReadOnlyList<string> columns, CsvTable table, string? partColumn) => new(table.Path, TimeStamps.Of(table, columns), partColumn is null ? null : table.Texts(partColumn));

    /// <summary>True where rows lie near enough to each other to tell one so far away.</summary>
    public bool CanShift(TimeSpan offset) => Math.Abs(offset.TotalSeconds) > _tolerance;

    /// <summary>For each row the one nearest to its time plus an offset, of the same stretch and at most half a step away; -1 where there is none.</summary>
    /// <param name="offset">Above zero for later rows.</param>
    /// <param name="isFit">Which rows may be found; null for all.</param>
    /// <exception cref="DatasetException">The rows lie too far apart for it.</exception>
    public int[] Shifted(TimeSpan offset, Func<int, bool>? isFit = null)
    {
        if (!CanShift(offset))
        {
            throw SourceFile.Fault(_path, $"its rows are {Durations.Text(TimeSpan.FromSeconds(Math.Round(2 * _tolerance, 3))):shown} apart, so there is none {Durations.Text(offset.Duration()):shown} away; write a longer time under 'ahead' or 'lags'");
        }

        var found = new int[_times.Length];
        Array.Fill(found, -1);
        foreach (var stretch in _stretches)
        {
            var fit = isFit is null ? stretch : stretch.FindAll(row => isFit(row));
            var at = 0;
            foreach (var row in fit.Count == 0 ? [] : stretch)
            {
                var wanted = _times[row] + offset.TotalSeconds;
                while (at + 1 < fit.Count && Math.Abs(_times[fit[at + 1]] - wanted) <= Math.Abs(_times[fit[at]] - wanted))
                {
                    at++;
                }

                found[row] = Math.Abs(_times[fit[at]] - wanted) <= _tolerance ? fit[at] : -1;
            }
        }

        return found;
    }
}
