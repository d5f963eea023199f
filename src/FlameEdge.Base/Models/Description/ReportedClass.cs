namespace FlameEdge.Models.Description;

/// <summary>One class of a dataset.</summary>
/// <param name="Name">Its name or number.</param>
/// <param name="Rows">Rows that have it.</param>
public sealed record ReportedClass(string Name, long Rows);
