namespace FlameEdge.Live;

/// <summary>A period that people have labelled with a class.</summary>
/// <param name="From">Time of its first row.</param>
/// <param name="To">Time of its last row.</param>
/// <param name="Class">The class.</param>
/// <param name="Rows">Number of its rows that the agent keeps.</param>
public sealed record LiveLabel(DateTimeOffset From, DateTimeOffset To, string Class, int Rows);
