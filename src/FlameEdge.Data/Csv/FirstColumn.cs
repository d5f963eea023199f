namespace FlameEdge.Data.Csv;

/// <summary>What the first column of a table holds.</summary>
internal enum FirstColumn
{
    /// <summary>Names.</summary>
    Texts,

    /// <summary>Numbers that repeat, such as the levels of a fan.</summary>
    Levels,

    /// <summary>Times, or numbers that mostly differ.</summary>
    Values,
}
