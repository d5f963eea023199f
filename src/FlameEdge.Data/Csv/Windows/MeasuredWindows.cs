using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The windows of a file that a model is applied to, in the order of their last rows.</summary>
/// <remarks>Immutable; safe for many readers. Values are computed when they are asked for.</remarks>
internal sealed class MeasuredWindows
{
    private readonly ModelWindow _model;
    private readonly FileWindows _file;
    private readonly NumberValues?[] _columns;
    private readonly int[] _order;

    /// <summary>Cuts a file into windows in the same way as a job does.</summary>
    /// <param name="model">The windows that the model takes.</param>
    /// <param name="description">The data that the model was learned from.</param>
    /// <param name="labels">The file's classes; null if it has none.</param>
    /// <exception cref="DatasetException">The file has rows, but no window.</exception>
    public MeasuredWindows(CsvTable table, ModelWindow model, DataDescription description, FileLabels? labels)
    {
        var series = description.Series is [var column, ..] ? table.Texts(column) : null;
        var texts = description.Label is { } label ? table.Texts(label) : null;
        _model = model;
        _columns = [.. model.Columns.Select(name => NumbersOf(table, name))];
        _file = new(table, ChosenRows.All(table.Count), model.Window, series, (before, row) =>
            labels is null
            || (labels.Classes[before] == labels.Classes[row] && (labels.Classes[row] >= 0 || texts?.Code(before) == texts?.Code(row)))
        );
        _order = [.. ChosenRows.All(_file.Count).OrderBy(_file.LastPlaceOf)];
        if (Count == 0 && table.Count > 0)
        {
            throw FileWindows.None(table.Path, model.Window.Samples, _file.LongestStretch, "Give a longer recording");
        }
    }

    /// <summary>Number of windows.</summary>
    public int Count => _order.Length;

    /// <inheritdoc cref="FileWindows.Warning"/>
    public DataText? Warning => _file.Warning;

    /// <summary>The last row of a window.</summary>
    public int RowOf(int window) => _file.LastPlaceOf(_order[window]);

    /// <summary>The inputs of the model for some windows.</summary>
    public MeasuredRows Rows(int first, int count)
    {
        var places = _model.Places;
        var values = new float[_columns.Length * _model.Recipe.Count];
        var numbers = new float[checked(count * places.Length)];
        for (var window = 0; window < count; window++)
        {
            _file.Write(_order[first + window], _columns, _model.Recipe, values);
            for (var input = 0; input < places.Length; input++)
            {
                numbers[(window * places.Length) + input] = values[places[input]];
            }
        }

        return new(count, numbers, []);
    }

    /// <summary>The mean of each measured label in each window; null if the file lacks one of them.</summary>
    public MeasuredLabels? MeansOf(IReadOnlyList<DescribedLabel> labels)
    {
        NumberValues?[] columns = [.. labels.Select(label => NumbersOf(_file.Table, label.Column))];
        if (Array.Exists(columns, static column => column is null))
        {
            return null;
        }

        double[] means = [.. _order.SelectMany(window => columns.Select(column => WindowRecipe.MeanOf(_file.SamplesOf(window, column))))];
        return new(means, []) { Labels = [.. labels.Select(static label => label.Scaled)] };
    }

    /// <summary>The cells of each window's last row.</summary>
    public IEnumerable<IReadOnlyList<string>> LastCells() =>
        _file.Table.CellsOf(_order.Select(_file.LastPlaceOf)).Select(static row => row.Cells);

    private static NumberValues? NumbersOf(CsvTable table, string name) =>
        table.Numbers(name) is { IsNumeric: true } column ? column.Values : null;
}
