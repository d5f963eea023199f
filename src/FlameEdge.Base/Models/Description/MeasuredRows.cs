namespace FlameEdge.Models.Description;

/// <summary>Rows as they are measured, in the form that a learned model with its preprocessing takes.</summary>
/// <param name="Count">Number of rows.</param>
/// <param name="Numbers">
/// [rows, <see cref="MeasuredColumns.Numbers"/>], or [rows, …] of images; row-major, NaN if a value is missing.
/// </param>
/// <param name="Texts">One array of [rows] trimmed texts for each of <see cref="MeasuredColumns.Texts"/>. A missing text is empty.</param>
public sealed record MeasuredRows(int Count, float[] Numbers, IReadOnlyList<string[]> Texts);
