using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>
/// Finds a machine's operating modes. It repeatedly splits the windows at one value, and keeps the largest number of groups that are
/// clearly apart.
/// </summary>
/// <remarks>
/// Overlapping modes would hide faults: each has a smaller range, and a fault between two of them looks usual. k-means over all values
/// often misses a rare mode, because the noise of the other values outweighs the one value that separates the modes.
/// </remarks>
internal static class ModeFinder
{
    // Two groups are apart if a value's means differ by more than this many times the sum of both deviations. Evenly spread numbers, as
    // after a drift, reach 1.7.
    private const double Apart = 6;

    /// <summary>A mode has at least this share of the windows. Anything rarer is noise or a fault.</summary>
    public const double LeastPart = 0.05;

    /// <summary>Finds one to <paramref name="most"/> modes. It needs at least one window.</summary>
    /// <param name="rows">The windows.</param>
    /// <param name="valueCount">The number of values in each window.</param>
    /// <param name="fewest">The least number of windows of a mode.</param>
    /// <returns>For each mode the indices of its windows, in no order, and its <see cref="Columns"/>.</returns>
    public static IReadOnlyList<(int[] Rows, float[][] Columns)> Find(IReadOnlyList<float[]> rows, int valueCount, int most, int fewest = 2)
    {
        float[][] windows = [.. rows];
        var search = new CutSearch(rows.Count, least: Math.Max(fewest, (int)Math.Ceiling(LeastPart * rows.Count)));
        var groups = new List<Group> { new(windows, valueCount, search, [.. Enumerable.Range(0, rows.Count)], parent: null) };
        Group[] apart = [.. groups];

        // With three modes in a row, the first cut leaves two in one wide half. So the cuts continue, and the groups are judged after each
        // cut.
        while (MayComeApart(groups, most) && groups.MaxBy(static group => group.Cut.Distance) is { Cut.Distance: > 0 } widest)
        {
            groups.Remove(widest);
            groups.AddRange(widest.Halves());
            if (PairsOf(groups).All(AreApart))
            {
                apart = [.. groups];
            }
        }

        return [.. apart.Select(static group => (group.Rows, group.Numbers))];
    }

    /// <summary>Returns a sorted column of numbers for each value of the windows, without missing numbers.</summary>
    public static float[][] Columns(IReadOnlyList<float[]> rows, int valueCount) =>
        Array.ConvertAll(Sorted([.. rows], valueCount), static column => column.Numbers);

    private static SortedColumn[] Sorted(float[][] windows, int valueCount) =>
        [.. Enumerable.Range(0, valueCount).Select(value => SortedColumn.Of(windows, value))];

    // The last cut changes only one group, so the others must be apart before it.
    private static bool MayComeApart(List<Group> groups, int most) =>
        groups.Count < most && (groups.Count < Math.Max(3, most - 1) || PairsOf(groups).Any(AreApart));

    private static IEnumerable<(Group Later, Group Earlier)> PairsOf(List<Group> groups) =>
        groups.SelectMany((later, at) => groups.Take(at).Select(earlier => (later, earlier)));

    // True if two groups differ clearly in some value.
    private static bool AreApart((Group Later, Group Earlier) pair) =>
        pair
            .Later.Spreads.Zip(pair.Earlier.Spreads)
            .Any(static both =>
                Math.Abs(both.First.Mean - both.Second.Mean)
                > Apart * (both.First.Deviation + both.Second.Deviation + (Spread.Resolution * Math.Abs(both.First.Mean)))
            );

    // Most groups are rejected by their spreads, so their columns are made only on demand.
    private sealed class Group(float[][] windows, int valueCount, CutSearch search, int[] members, Group? parent)
    {
        private CutSearch.Cut? _cut;

        public int[] Rows => members;

        public float[][] Numbers => Array.ConvertAll(Columns, static column => column.Numbers);

        public Spread[] Spreads => field ??= FindSpreads();

        public CutSearch.Cut Cut => _cut ??= search.Best(Columns, members.Length);

        private SortedColumn[] Columns => field ??= parent is null ? Sorted(windows, valueCount) : PartOf(parent.Columns);

        public Group[] Halves()
        {
            var (numbers, rows) = Columns[Cut.Value];
            var low = numbers.AsSpan().LastIndexOf(Cut.At) + 1;
            return [new(windows, valueCount, search, rows[..low], this), new(windows, valueCount, search, rows[low..], this)];
        }

        private SortedColumn[] PartOf(SortedColumn[] columns)
        {
            var isKept = new byte[windows.Length];
            foreach (var row in members)
            {
                isKept[row] = 1;
            }

            return Array.ConvertAll(columns, column => column.Part(isKept, members.Length));
        }

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        private Spread[] FindSpreads()
        {
            var sums = new (int Count, double Sum, double Squares)[valueCount];
            foreach (var row in members)
            {
                var window = windows[row].AsSpan(0, sums.Length);
                for (var value = 0; value < window.Length; value++)
                {
                    if (float.IsFinite(window[value]))
                    {
                        double number = window[value];
                        ref var one = ref sums[value];
                        one.Count++;
                        one.Sum += number;
                        one.Squares += number * number;
                    }
                }
            }

            return Array.ConvertAll(sums, static one => Spread.Of(one.Count, one.Sum, one.Squares));
        }
    }
}
