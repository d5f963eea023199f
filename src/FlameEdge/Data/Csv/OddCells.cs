using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>Cells that a message names: how many there are, and the first with its line.</summary>
internal sealed class OddCells
{
    /// <summary>How many.</summary>
    public int Count { get; private set; }

    /// <summary>The first one, as a message may show it.</summary>
    public string First { get; private set; } = string.Empty;

    /// <summary>The line of the first.</summary>
    public int Line { get; private set; }

    /// <summary>Counts a cell.</summary>
    public void Add(ReadOnlySpan<char> cell, int line)
    {
        if (Count++ == 0)
        {
            First = FaultText.Short(cell.Trim());
            Line = line;
        }
    }
}
