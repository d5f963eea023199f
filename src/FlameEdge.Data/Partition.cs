using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Cuts the rows of a source into parts; every row is in exactly one of them.</summary>
/// <remarks>A part is computed from the whole partition, so agents that each load their own part agree without communication.</remarks>
internal static class Partition
{
    private static readonly string[] s_kinds = ["iid", "blocks", "modulo", "shards", "dirichlet", "column"];

    /// <summary>The rows of one part, in the order in which the part has them.</summary>
    /// <exception cref="DatasetException">A setting is out of range, or the part is empty.</exception>
    public static int[] RowsOf(PartSpec part, RowTable table)
    {
        Check(part, table);
        var rows = part.Kind switch
        {
            "iid" => Block(Shuffled(table.Count, part.Seed), part.Parts, part.Index),
            "blocks" => table.BlockOf(part.Parts, part.Index),
            "modulo" => [.. Ascending(table.Count).Where(row => row % part.Parts == part.Index)],
            "shards" => Shards(part, table.Labels),
            "dirichlet" => DirichletPartition.Cut(part, table.Labels, table.ClassCount)[part.Index],
            _ => Column(part, table),
        };
        return rows.Length > 0 ? rows : throw Fault(table, Empty(part, table));
    }

    /// <summary>
    /// The start and length of block <paramref name="index"/> when <paramref name="count"/> items are split into <paramref name="blocks"/>
    /// blocks. The first blocks are longer by one, as in numpy.array_split.
    /// </summary>
    public static (int Start, int Length) Span(int count, int blocks, int index)
    {
        var (size, longer) = Math.DivRem(count, blocks);
        return ((index * size) + Math.Min(index, longer), size + (index < longer ? 1 : 0));
    }

    private static void Check(PartSpec part, RowTable table)
    {
        if (!s_kinds.Contains(part.Kind))
        {
            throw new DatasetException($"there is no partition '{PlainText.Short(part.Kind)}'{FaultText.Hint(part.Kind, s_kinds)}");
        }

        if (part.Kind == "column")
        {
            return;
        }

        if (part.Parts < 1 || part.Index < 0 || part.Index >= part.Parts)
        {
            throw Fault(table, $"there is no part {part.Index} of {part.Parts}; parts are counted from 0");
        }

        if (part.Kind == "shards" && (part.ShardsPerPart < 1 || (long)part.ShardsPerPart * part.Parts > table.Count))
        {
            throw Fault(table, $"{part.Parts} parts of {part.ShardsPerPart} shards cannot be cut from {table.Count} rows; take fewer");
        }

        if (part.Kind == "dirichlet" && (!(part.Alpha is >= 1e-6 and <= 1e6) || part.Parts > table.Count))
        {
            throw Fault(
                table,
                $"{part.Parts} dirichlet parts with alpha {part.Alpha:shown} cannot be cut from {table.Count} rows; "
                    + $"alpha must be from 1e-6 to 1e6, and every part needs a row"
            );
        }
    }

    private static int[] Ascending(int count) => [.. Enumerable.Range(0, count)];

    private static int[] Shuffled(int count, ulong seed)
    {
        var rows = Ascending(count);
        new PortableRandom(seed).Shuffle(rows);
        return rows;
    }

    private static int[] Block(int[] rows, int blocks, int index)
    {
        var (start, length) = Span(rows.Length, blocks, index);
        return rows[start..(start + length)];
    }

    // McMahan et al. 2017, section 3: sort by label, cut into shards, and give each client a few. Here the shards are dealt in turn,
    // without random numbers.
    private static int[] Shards(PartSpec part, int[] labels)
    {
        int[] sorted = [.. Ascending(labels.Length).OrderBy(row => labels[row])]; // A stable sort.
        var shards = part.Parts * part.ShardsPerPart;
        return [.. Enumerable.Range(0, part.ShardsPerPart).SelectMany(turn => Block(sorted, shards, part.Index + (turn * part.Parts)))];
    }

    private static int[] Column(PartSpec part, RowTable table)
    {
        if (part.Column is null || part.Value is null)
        {
            throw Fault(table, DataText.Of("a partition by column needs the 'column' and the 'value' that is this part"));
        }

        return table.RowsWith(part.Column, part.Value)
            ?? throw Fault(table, DataText.Of("the source has no columns, so it cannot be split by one; choose another partition"));
    }

    private static DataText Empty(PartSpec part, RowTable table) =>
        part.Kind == "column"
            ? (DataText)
                $"no selected row has '{PlainText.Short(part.Value):shown}' in column '{part.Column:shown}'; remove this dataset or correct the value"
            : $"part {part.Index} is empty: {table.Count} rows cannot be cut into {part.Parts} parts; take fewer";

    private static DatasetException Fault(RowTable table, DataText message) => SourceFile.Fault(table.Name, message);
}
