using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Predicts each row with unknown cells again, with guesses in these cells. If a guess changes the class, the row gets none.
/// Not thread-safe.
/// </summary>
/// <param name="weights">The model's <see cref="ClassWeights"/>.</param>
/// <param name="predict">Computes the probabilities of rows as they are.</param>
internal sealed class GuessedRows(UnknownCells unknown, IReadOnlyList<float>? weights, Func<MeasuredRows, float[]> predict)
{
    // The guesses are predicted whenever they have this many cells, so their memory does not grow with the rows.
    private const int BatchCells = 1 << 15;

    // A lost signal leaves dozens of a window's features unknown. So many cells are guessed only together.
    private const int MaxSingleCells = 16;

    private readonly float[] _numbers = new float[unknown.Guesses.Numbers.Length];
    private readonly string[] _texts = new string[unknown.Guesses.Texts.Length];
    private readonly List<int> _cells = [];
    private readonly List<float> _batchNumbers = [];
    private readonly List<string>[] _batchTexts = Array.ConvertAll(unknown.Guesses.Texts, static _ => new List<string>());
    private readonly List<(int Row, bool IsGuess)> _batch = [];

    /// <summary>Corrects the probabilities of rows, [rows, classes]. Those of a row without a class become NaN.</summary>
    public void Review(MeasuredRows rows, Span<float> probabilities)
    {
        var classes = probabilities.Length / rows.Count;
        for (var row = 0; row < rows.Count; row++)
        {
            var numbers = rows.Numbers.AsSpan(row * _numbers.Length, _numbers.Length);
            for (var column = 0; column < _texts.Length; column++)
            {
                _texts[column] = rows.Texts[column][row];
            }

            if (unknown.MayBeIn(numbers, _texts))
            {
                numbers.CopyTo(_numbers);
                AddGuesses(row);
            }

            if (_batch.Count > 0 && (row == rows.Count - 1 || _batch.Count * (_numbers.Length + _texts.Length) >= BatchCells))
            {
                Compare(probabilities, classes);
            }
        }
    }

    private void AddGuesses(int row)
    {
        // The row's own probabilities come from its failed read, so it is first predicted without that.
        if (unknown.Find(_numbers, _texts, _cells))
        {
            Add(row, isGuess: false);
        }

        // Guesses of two cells may cancel each other, and one cell alone may be too weak.
        foreach (var cell in _cells.Take(_cells.Count <= MaxSingleCells ? _cells.Count : 0))
        {
            var count =
                cell < _numbers.Length ? unknown.Guesses.Numbers[cell].Length : unknown.Guesses.Texts[cell - _numbers.Length].Length;
            for (var guess = 0; guess < count; guess++)
            {
                Add(row, isGuess: true);
                Guess(cell, guess);
            }
        }

        foreach (var end in _cells.Count > 1 ? (ReadOnlySpan<Index>)[0, ^1] : [])
        {
            Add(row, isGuess: true);
            _cells.ForEach(cell => Guess(cell, end));
        }
    }

    private void Add(int row, bool isGuess)
    {
        _batch.Add((row, isGuess));
        _batchNumbers.AddRange(_numbers.AsSpan());
        for (var column = 0; column < _texts.Length; column++)
        {
            _batchTexts[column].Add(_texts[column]);
        }
    }

    // Changes the last row of the batch.
    private void Guess(int cell, Index guess)
    {
        if (cell < _numbers.Length)
        {
            _batchNumbers[_batchNumbers.Count - _numbers.Length + cell] = unknown.Guesses.Numbers[cell][guess];
        }
        else
        {
            _batchTexts[cell - _numbers.Length][^1] = unknown.Guesses.Texts[cell - _numbers.Length][guess];
        }
    }

    private void Compare(Span<float> probabilities, int classes)
    {
        var found = predict(new(_batch.Count, [.. _batchNumbers], Array.ConvertAll(_batchTexts, static column => column.ToArray())));
        foreach (var (at, (row, isGuess)) in _batch.Index())
        {
            var own = probabilities.Slice(row * classes, classes);
            var other = found.AsSpan(at * classes, classes);
            if (!isGuess)
            {
                other.CopyTo(own);
            }
            else if (ClassWeights.Choose(weights, other) != ClassWeights.Choose(weights, own))
            {
                own.Fill(float.NaN);
            }
        }

        _batch.Clear();
        _batchNumbers.Clear();
        Array.ForEach(_batchTexts, static column => column.Clear());
    }
}
