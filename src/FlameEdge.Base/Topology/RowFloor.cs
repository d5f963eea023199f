namespace FlameEdge.Topology;

/// <summary>The fewest rows that a gateway's message for a job may rest on. The default value is no floor.</summary>
/// <remarks>Only the owner's policy sets it. No key of a job or of the configuration does.</remarks>
/// <param name="Rows">That number; 0 or 1 withholds no row.</param>
internal readonly record struct RowFloor(int Rows)
{
    /// <summary>The floor of an agent whose policy names none.</summary>
    public static RowFloor Usual => new(5);

    /// <summary>True if it can withhold anything.</summary>
    public bool IsSet => Rows > 1;

    /// <summary>The end of each refusal: the rule, and who can change it.</summary>
    public string Rule => $"this gateway sends nothing that rests on fewer than {Rows} rows ('leastRows' in its owner's policy)";

    /// <summary>True if there are rows, but so few that nothing about them may be sent.</summary>
    public bool Withholds(long rows) => rows > 0 && rows < Rows;

    /// <summary>True if a name from the data may be sent that so many rows have.</summary>
    public bool Names(long rows) => !IsSet || rows >= Rows;
}
