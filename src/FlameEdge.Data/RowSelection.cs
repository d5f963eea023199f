using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>The conditions by index of a <see cref="RowsSpec"/>: first, then count, then every n-th.</summary>
internal static class RowSelection
{
    /// <summary>Indices taken among <paramref name="count"/> rows, ascending.</summary>
    /// <exception cref="DatasetException">A setting is out of range, or nothing is left.</exception>
    public static int[] Indices(string name, int count, RowsSpec rows)
    {
        if (rows.First < 0 || rows.Count < 1 || rows.Every < 1)
        {
            throw SourceFile.Fault(
                name,
                $"rows first {rows.First}, count {rows.Count?.ToString() ?? "all":shown}, every {rows.Every} is not valid; "
                    + $"first counts from 0, the others from 1"
            );
        }

        var selected = Math.Min(count, (long)rows.First + (rows.Count ?? count)) - rows.First;
        if (selected <= 0)
        {
            throw SourceFile.Fault(name, Nothing(count, rows));
        }

        var taken = new int[(selected + rows.Every - 1) / rows.Every];
        for (var i = 0; i < taken.Length; i++)
        {
            taken[i] = rows.First + (i * rows.Every);
        }

        return taken;
    }

    /// <summary>Rejects settings that refer to columns, for a source that has no columns.</summary>
    public static void RequireNoColumns(SourceSpec source)
    {
        var named =
            source.Features.Count > 0 ? "features"
            : source.Ignore.Count > 0 ? "ignore"
            : source.Window is not null ? "window"
            : source.Label is not null ? "label"
            : source.Bands.Count > 0 ? "bands"
            : source.Require.Count > 0 ? "require"
            : source.Rows.Where.Count > 0 ? "rows.where"
            : source.Rows.From.Count > 0 ? "rows.from"
            : source.Rows.Before.Count > 0 ? "rows.before"
            : null;
        if (named is not null)
        {
            throw new DatasetException(
                $"a source of format {source.Format} has no columns; remove '{named}' (rows can be chosen by first, count and every)"
            );
        }
    }

    private static DataText Nothing(int count, RowsSpec rows) =>
        count == 0
            ? DataText.Of("no rows are selected: none passes the conditions (where, from, before, require); loosen them or check the file")
            : $"no rows are selected: 'first' is {rows.First}, but only {count} rows pass the other conditions";
}
