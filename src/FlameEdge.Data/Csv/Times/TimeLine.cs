using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Times;

/// <summary>The time line of one file. It finds a row's partner: the row that was measured a given time earlier or later.</summary>
/// <param name="Path">The file.</param>
/// <param name="Times">Seconds of each row; NaN if it has none.</param>
/// <param name="Stretches">Rows of one series, in the order of their times. A partner is always of the same stretch.</param>
internal sealed record TimeLine(string Path, double[] Times, IReadOnlyList<int[]> Stretches)
{
    // Seconds since 1970 are not exact in a double.
    private const double Rounding = 1e-6;

    /// <summary>Half of the usual distance between two rows, in seconds.</summary>
    public required double Tolerance { get; init; }

    /// <summary>How long a value counts if no other one follows; null if it counts only near its own time.</summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>The times as the file writes them; null if no feature of the calendar needs them.</summary>
    public WrittenClock? Clock { get; init; }

    /// <summary>Rows whose time occurs again with other values. They have no partner and are never a partner.</summary>
    public HashSet<int> Doubled { get; init; } = [];

    /// <summary>Rows without a value, which the search for a partner skips.</summary>
    public HashSet<int> Passed { get; init; } = [];

    /// <summary>Maps each row that repeats an earlier row in all columns to that earlier row.</summary>
    public Dictionary<int, int> Twins { get; init; } = [];

    /// <summary>The first line whose time is before that of the row above it; null if there is none.</summary>
    public int? LineOfStepBack { get; init; }

    /// <summary>The columns that identify the series of a row.</summary>
    public IReadOnlyList<string> Series { get; init; } = [];

    /// <summary>The series columns in which <c>rows.where</c> chooses one series.</summary>
    public IReadOnlyList<string> Chosen { get; init; } = [];

    /// <inheritdoc cref="TimeOrder.MixedBy"/>
    public string? MixedBy { get; init; }

    /// <summary>Warnings, one line each.</summary>
    public IReadOnlyList<DataText> Notes { get; init; } = [];

    /// <summary>True if <see cref="Models.Description.DataRules.Former"/> may find other partners.</summary>
    public bool DependsOnRules { get; init; }

    // Each view of a table asks for the same partners. Copies of this record have the same rows, unless they are reordered.
    private ConcurrentDictionary<TimeSpan, int[]> Partners { get; init; } = new();

    /// <summary>The approximate memory in bytes.</summary>
    public long Bytes =>
        (Times.Length * ((Clock is null ? 12L : 20L) + (4L * Partners.Count))) + ((Doubled.Count + Passed.Count + Twins.Count) * 24L);

    /// <summary>True if the rows are close enough in time to find a partner at this offset.</summary>
    public bool CanShift(TimeSpan offset) => Hold is not null || Math.Abs(offset.TotalSeconds) > Tolerance;

    /// <summary>Finds each row's partner, the row whose value applies at the row's time plus an offset; -1 if there is none.</summary>
    /// <param name="offset">Above zero for later rows.</param>
    /// <param name="isFit">Returns true for rows that may be partners; null for all rows.</param>
    /// <exception cref="DatasetException">The rows are too far apart for this offset.</exception>
    public int[] Shifted(TimeSpan offset, Func<int, bool>? isFit = null)
    {
        if (!CanShift(offset))
        {
            var step = Durations.Text(TimeSpan.FromSeconds(Math.Round(2 * Tolerance, 3)));
            var asked = Durations.Text(offset.Duration());
            DataText what = $"its rows are {step:shown} apart, so there is none {asked:shown} away";
            throw SourceFile.Fault(Path, $"{what}; write a longer time under 'ahead' or 'lags'. {TimedFile.HoldAdvice:shown}");
        }

        if (isFit is null && Partners.TryGetValue(offset, out var known))
        {
            return known;
        }

        var found = new int[Times.Length];
        Array.Fill(found, -1);
        foreach (var stretch in Stretches)
        {
            if (Hold is { } hold)
            {
                FindHeld(stretch, offset.TotalSeconds, hold.TotalSeconds, isFit ?? (static _ => true), found);
            }
            else
            {
                FindNearest(stretch, offset.TotalSeconds, isFit, found);
            }
        }

        for (var row = 0; Doubled.Count > 0 && row < found.Length; row++)
        {
            if (Doubled.Contains(row) || Doubled.Contains(found[row]))
            {
                found[row] = -1;
            }
        }

        foreach (var (row, twin) in Twins)
        {
            found[row] = found[twin];
        }

        return isFit is null ? Partners.GetOrAdd(offset, found) : found;
    }

    /// <summary>Finds each row's partner of this age; -1 if there is none, also if the rows are too far apart.</summary>
    public int[] Before(TimeSpan age) => CanShift(age) ? Shifted(-age) : [.. Enumerable.Repeat(-1, Times.Length)];

    /// <summary>The time line of a table that has these rows in this order, without repeated rows.</summary>
    public TimeLine Reordered(int[] rows)
    {
        var places = new int[Times.Length];
        foreach (var (place, row) in rows.Index())
        {
            places[row] = place;
        }

        return this with
        {
            Times = Array.ConvertAll(rows, row => Times[row]),
            Clock = Clock is { } clock ? clock with { Seconds = Array.ConvertAll(rows, row => clock.Seconds[row]) } : null,
            Stretches = [.. Stretches.Select(stretch => Array.ConvertAll(stretch, row => places[row]))],
            Doubled = [.. Doubled.Select(row => places[row])],
            Passed = [.. Passed.Where(row => !Twins.ContainsKey(row)).Select(row => places[row])],
            Twins = [],
            Partners = new(),
        };
    }

    // The nearest row, if it is at most half a step away.
    private void FindNearest(int[] stretch, double offset, Func<int, bool>? isFit, int[] found)
    {
        var fit =
            isFit is null && Passed.Count == 0
                ? stretch
                : Array.FindAll(stretch, row => isFit?.Invoke(row) != false && !Passed.Contains(row));
        var at = 0;
        foreach (var row in fit.Length == 0 ? [] : stretch)
        {
            var wanted = Times[row] + offset;
            while (at + 1 < fit.Length && Math.Abs(Times[fit[at + 1]] - wanted) <= Math.Abs(Times[fit[at]] - wanted))
            {
                at++;
            }

            found[row] = Math.Abs(Times[fit[at]] - wanted) <= Tolerance ? fit[at] : -1;
        }
    }

    // The partner is the last row at or before the wanted time. No value is known after the last row that may be a partner.
    private void FindHeld(int[] stretch, double offset, double hold, Func<int, bool> isFit, int[] found)
    {
        var filled = Array.FindAll(stretch, row => !Passed.Contains(row));
        var end = Array.FindLastIndex(stretch, row => isFit(row)) is >= 0 and var last ? Times[stretch[last]] : double.NegativeInfinity;
        var at = -1;
        foreach (var row in stretch)
        {
            var wanted = Times[row] + offset;
            while (at + 1 < filled.Length && Times[filled[at + 1]] <= wanted + Rounding)
            {
                at++;
            }

            var counts = at >= 0 && wanted <= Math.Min(end, Times[filled[at]] + hold) + Rounding && isFit(filled[at]);
            found[row] = counts ? filled[at] : -1;
        }
    }
}
