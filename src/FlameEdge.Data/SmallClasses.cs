using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Applies a dataset's <see cref="RowFloor"/> to its rows and their classes.</summary>
internal static class SmallClasses
{
    /// <summary>The rows that a job may use. They are the same array if none is left out.</summary>
    /// <exception cref="DatasetException">There are too few rows, or no class has enough.</exception>
    public static int[] Allowed(DatasetSpec dataset, RowTable table, int[] rows)
    {
        if (dataset.Floor.Withholds(rows.Length))
        {
            throw Refusal(dataset, $"has {Counted(rows.Length)}", "Select more rows");
        }

        // Scores pool the small classes, so rows that are only scored can all stay.
        var kept = dataset.KeepsSmallClasses || dataset is { IsScored: true, HoldOut: 0 } ? rows : Without(dataset, table, rows);
        return kept.Length > 0 || rows.Length == 0
            ? kept
            : throw Refusal(dataset, $"has {rows.Length} rows, but too few of each class", "Check 'label', or add rows");
    }

    /// <summary>The rows without those of small classes. They are the same array if there are none.</summary>
    public static int[] Without(DatasetSpec dataset, RowTable table, int[] rows)
    {
        if (!dataset.Floor.IsSet || dataset.Predicts != PredictionKind.Classes)
        {
            var counts = dataset.Floor.IsSet && HasClasses(dataset) ? CountsOf(table, rows) : [];
            return Array.Exists(counts, count => dataset.Floor.Withholds(count))
                ? Array.FindAll(rows, row => !dataset.Floor.Withholds(counts[table.Labels[row]]))
                : rows;
        }

        // A row can have several classes, so leaving it out can make another class small.
        while (Enumerable.Range(0, table.ClassCount).FirstOrDefault(IsSmall, -1) is >= 0 and var small)
        {
            rows = Array.FindAll(rows, row => !Has(row, small));
        }

        return rows;

        bool IsSmall(int label) => dataset.Floor.Withholds(rows.Where(row => Has(row, label)).Take(dataset.Floor.Rows).Count());

        bool Has(int row, int label) => table.Measured?.Values.Span[(row * table.ClassCount) + label] > 0;
    }

    /// <summary>Learns from the first held-out rows of each class that the split has left too small.</summary>
    /// <param name="rows">All rows of the split, in their order.</param>
    public static (int[] Learned, int[] Held) Refill(DatasetSpec dataset, RowTable table, int[] rows, (int[] Learned, int[] Held) split)
    {
        if (!dataset.Floor.IsSet || dataset.KeepsSmallClasses)
        {
            return split;
        }

        var hasClasses = HasClasses(dataset);
        var counts = hasClasses ? CountsOf(table, split.Learned) : [split.Learned.Length];
        HashSet<int> moved = [];
        foreach (var row in split.Held.Order())
        {
            ref var count = ref counts[hasClasses ? table.Labels[row] : 0];
            if (dataset.Floor.Withholds(count))
            {
                count++;
                moved.Add(row);
            }
        }

        return moved.Count == 0 ? split : ([.. rows.Intersect(split.Learned.Concat(moved))], [.. split.Held.Except(moved)]);
    }

    /// <summary>The rows to learn from, after those near held-out rows were removed.</summary>
    /// <exception cref="DatasetException">Too few are left.</exception>
    public static int[] Learnable(DatasetSpec dataset, RowTable table, int[] learned)
    {
        var kept = HasClasses(dataset) && !dataset.KeepsSmallClasses ? Without(dataset, table, learned) : learned;
        return dataset.Floor.Withholds(kept.Length) || (kept.Length == 0 && learned.Length > 0)
            ? throw Refusal(dataset, $"has only {Counted(learned.Length)} left to learn from", "Lower 'holdOut', or add rows")
            : kept;
    }

    /// <summary>The names of the classes that have enough rows to be named.</summary>
    public static HashSet<string> Named(RowFloor floor, RowTable table, IEnumerable<int> rows) =>
        [
            .. from one in CountsOf(table, rows).Index()
            where floor.Names(one.Item)
            select one.Index < table.ClassNames.Count ? table.ClassNames[one.Index] : $"{one.Index}",
        ];

    /// <summary>The error for a dataset that the floor refuses.</summary>
    public static DatasetException Refusal(DatasetSpec dataset, string what, string remedy) =>
        new($"dataset '{dataset.Id}' {what}, and {dataset.Floor.Rule}. {remedy}");

    /// <summary>A number of rows in words.</summary>
    public static string Counted(int rows) => rows == 1 ? "1 row" : $"{rows} rows";

    // The windows of a live job have no class yet.
    private static bool HasClasses(DatasetSpec dataset) => dataset is { Predicts: PredictionKind.Class, IsLive: false };

    private static int[] CountsOf(RowTable table, IEnumerable<int> rows)
    {
        var counts = new int[Math.Max(table.ClassCount, table.Labels.DefaultIfEmpty().Max() + 1)];
        foreach (var row in rows)
        {
            counts[table.Labels[row]]++;
        }

        return counts;
    }
}
