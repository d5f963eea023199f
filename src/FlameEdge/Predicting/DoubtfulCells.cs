using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Predicting;

/// <summary>Counts the unknown cells, failed reads, far values and missing values of a file to predict, by column.</summary>
internal sealed class DoubtfulCells
{
    private const int MaxColumnsNamed = 8;

    private readonly Predictor _predictor;
    private readonly List<int> _cells = [];
    private readonly Action<int> _addFar;
    private readonly SortedDictionary<int, (string First, int Rows)> _deciding = [];
    private readonly SortedDictionary<int, (string First, int Rows)> _failed = [];
    private readonly SortedDictionary<int, (string First, int Rows)> _far = [];
    private readonly SortedDictionary<int, (string First, int Rows)> _missing = [];
    private (IMeasuredRows Part, int Row, ReadOnlyMemory<float> Numbers) _current;

    public DoubtfulCells(Predictor predictor)
    {
        _predictor = predictor;
        _addFar = place => Count(_far, place);
    }

    /// <summary>One line for each kind of cell that has occurred.</summary>
    public IEnumerable<string> Warnings =>
        new[]
        {
            Line("rows get no class if it depends on an unknown cell", _deciding, "Fill in these values"),
            Line("rows with a failed read get no prediction", _failed, "To predict from the other columns, leave such cells empty"),
            Line("values are far from all that is usual for the model", _far, "If they are failed reads, these predictions may be wrong"),
            Line("values are missing", _missing, "These predictions rest on the other columns, and may be wrong"),
        }.OfType<string>();

    // The numbers whose gaps the model fills without a test. Missing history has a note of its own. A local scale is set late.
    private int[] Untested =>
        field ??= [
            .. Enumerable
                .Range(0, _predictor.Description.Axes is null ? _predictor.Columns.Numbers.Count : 0)
                .Except(ChangeFeatures.PlacesOf(_predictor.Description))
                .Where(place => _predictor.Unknown?.Guesses.Numbers[place] is null or []),
        ];

    /// <summary>Examines a row that has got a prediction.</summary>
    /// <param name="part">The part of the file that has the row.</param>
    /// <param name="row">The row's index there.</param>
    /// <param name="numbers">The row's numbers.</param>
    public void AddPredicted(IMeasuredRows part, int row, ReadOnlyMemory<float> numbers)
    {
        _current = (part, row, numbers);
        var values = numbers.Span;
        _predictor.FarValues.Find(values, _addFar);
        foreach (var place in Untested)
        {
            if (float.IsNaN(values[place]))
            {
                Count(_missing, place);
            }
        }
    }

    /// <summary>Examines a row without a prediction. True if an unknown cell or a failed read is the reason.</summary>
    /// <param name="part">The part of the file that has the row.</param>
    /// <param name="row">The row's index there.</param>
    /// <param name="numbers">The row's numbers.</param>
    /// <param name="texts">The row's texts.</param>
    public bool AddFailed(IMeasuredRows part, int row, ReadOnlyMemory<float> numbers, string[] texts)
    {
        _current = (part, row, numbers);
        if (_predictor.Unknown is { } unknown)
        {
            unknown.Find(numbers.ToArray(), texts, _cells);
            _cells.ForEach(cell => Count(_deciding, cell));
            return _cells.Count > 0;
        }

        var place = _predictor.FarValues.FailedIn(numbers.Span);
        if (place >= 0)
        {
            Count(_failed, place);
        }

        return place >= 0;
    }

    private void Count(SortedDictionary<int, (string First, int Rows)> columns, int place) =>
        columns[place] = columns.TryGetValue(place, out var known) ? (known.First, known.Rows + 1) : (CellAt(place), 1);

    private string CellAt(int place)
    {
        var value = place < _current.Numbers.Length ? _current.Numbers.Span[place] : float.NaN;
        var line = _current.Part.Place(_current.Row);
        return float.IsNaN(value) ? line : FormattableString.Invariant($"{line} with {value}");
    }

    private string? Line(string what, SortedDictionary<int, (string First, int Rows)> columns, string advice)
    {
        var named = columns.Select(one =>
            $"'{PlainText.Short(_predictor.Columns.Numbers.Concat(_predictor.Columns.Texts).ElementAt(one.Key))}' "
            + (one.Value.Rows == 1 ? $"at {one.Value.First}" : $"in {one.Value.Rows} rows, first at {one.Value.First}")
        );
        return columns.Count == 0 ? null : $"warning: {what}: {ShortList.Of(named, MaxColumnsNamed, "; ")}. {advice}.";
    }
}
