using System.Numerics.Tensors;
using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Finds the unknown cells of a row for a model of classes: empty ones, unknown texts, and failed reads. Thread-safe.</summary>
/// <remarks>A cell is an index into the row's numbers, followed by its texts. A gap in a column that was often empty is known.</remarks>
internal sealed class UnknownCells
{
    private readonly FarValues? _failed;
    private readonly bool[] _oftenEmpty;
    private readonly HashSet<string>[] _knownTexts;

    /// <param name="description">The description of a model with named columns.</param>
    /// <param name="local">The figures of a local scale; null for none.</param>
    /// <param name="failed">Finds the failed reads; null if rows have none.</param>
    public UnknownCells(DataDescription description, StandardFigures? local, FarValues? failed)
    {
        var columns = MeasuredColumns.Of(description);
        var features = description.Features.ToLookup(static feature => feature.Input, StringComparer.Ordinal);
        var oftenEmpty = (description.Cells?.OftenEmpty ?? []).ToHashSet(StringComparer.OrdinalIgnoreCase);
        Guesses = CellGuesses.Of(description, local);
        _failed = failed is { RefusesFailedReads: true } ? failed : null;
        _oftenEmpty = [.. columns.Numbers.Concat(columns.Texts).Select(oftenEmpty.Contains)];
        _knownTexts =
        [
            .. columns.Texts.Select(column =>
                features[column].SelectMany(CellGuesses.TextsOf).ToHashSet(features[column].First().Comparer)
            ),
        ];
    }

    /// <summary>What the cells may have held.</summary>
    public CellGuesses Guesses { get; }

    /// <summary>False if no row of these numbers has an unknown cell. It is much quicker than a search of each row.</summary>
    public bool MayBeIn(ReadOnlySpan<float> numbers) =>
        !numbers.IsEmpty && (TensorPrimitives.IsNaNAny(numbers) || _failed?.AreIn(numbers, Guesses.Numbers.Length) == true);

    /// <summary>True if a text is an unknown cell.</summary>
    public bool IsUnknown(int column, string text) => !_oftenEmpty[Guesses.Numbers.Length + column] && !_knownTexts[column].Contains(text);

    /// <summary>True if one row has an unknown cell, or a gap that is known.</summary>
    public bool MayBeIn(ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts)
    {
        for (var column = 0; column < texts.Length; column++)
        {
            if (IsUnknown(column, texts[column]))
            {
                return true;
            }
        }

        return MayBeIn(numbers);
    }

    /// <summary>Lists the unknown cells of a row that have guesses, and makes its failed reads NaN.</summary>
    /// <param name="cells">Receives the cells in place of its content.</param>
    /// <returns>True if the row had a failed read.</returns>
    public bool Find(Span<float> numbers, ReadOnlySpan<string> texts, List<int> cells)
    {
        cells.Clear();
        for (var place = 0; place < numbers.Length; place++)
        {
            if (float.IsNaN(numbers[place]) && !_oftenEmpty[place] && Guesses.Numbers[place].Length > 0)
            {
                cells.Add(place);
            }
        }

        var empty = cells.Count;
        while (_failed?.FailedIn(numbers) is >= 0 and var failed)
        {
            numbers[failed] = float.NaN;
            cells.Add(failed);
        }

        var hasFailed = cells.Count > empty;
        for (var column = 0; column < texts.Length; column++)
        {
            if (IsUnknown(column, texts[column]) && Guesses.Texts[column].Length > 0)
            {
                cells.Add(numbers.Length + column);
            }
        }

        return hasFailed;
    }
}
