using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>Some windows of a file as the rows of a model. Each has the cells and the class of its last sample.</summary>
/// <param name="file">The whole file.</param>
/// <param name="placeOf">The place of a column in <see cref="CutWindow.Last"/>; -1 if it holds no numbers.</param>
internal sealed class WindowsPart(IMeasuredRows file, CutWindow[] windows, Func<string, int> placeOf) : IMeasuredRows
{
    /// <inheritdoc/>
    public string Name => file.Name;

    /// <inheritdoc/>
    public int Count => windows.Length;

    /// <inheritdoc/>
    public MeasuredLabels? Measured { get; } =
        file.Measured is { } all ? all with { Values = windows.SelectMany(static one => one.Means).ToArray() } : null;

    /// <inheritdoc/>
    public IReadOnlyList<string> Columns => file.Columns;

    /// <inheritdoc/>
    public char Separator => file.Separator;

    /// <inheritdoc/>
    public char DecimalMark => file.DecimalMark;

    /// <inheritdoc/>
    public IReadOnlyList<string> Warnings => file.Warnings;

    /// <inheritdoc/>
    public MeasuredRows Rows(int first, int count) =>
        new(count, [.. windows.Skip(first).Take(count).SelectMany(static one => one.Inputs)], []);

    /// <inheritdoc/>
    public int LabelOf(int row) => windows[row].Label;

    /// <inheritdoc/>
    public double? NumberOf(int row, string column) => placeOf(column) is >= 0 and var place ? windows[row].Last[place] : null;

    /// <inheritdoc/>
    public string Place(int row) => windows[row].Place;

    /// <inheritdoc/>
    public IEnumerable<IReadOnlyList<string>> Cells() => windows.Select(static one => one.Cells);
}

/// <summary>One window of a file to predict.</summary>
/// <param name="Inputs">The inputs of the model.</param>
/// <param name="Means">The mean of each measured label.</param>
/// <param name="Label">The class; -1 for none that the model knows.</param>
/// <param name="Last">The numbers of its last row.</param>
/// <param name="Cells">The cells of that row.</param>
/// <param name="Place">The position of that row for messages.</param>
internal sealed record CutWindow(float[] Inputs, double[] Means, int Label, double[] Last, IReadOnlyList<string> Cells, string Place);
