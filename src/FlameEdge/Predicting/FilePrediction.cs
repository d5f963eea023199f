using FlameEdge.Data;
using FlameEdge.Data.Loading;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Predicting;

/// <summary>
/// Predicts classes or measured values for the rows of a file, in batches. The totals for the file are available after all rows are read.
/// </summary>
/// <param name="thresholds">They choose the classes; null to let the model choose.</param>
internal sealed class FilePrediction(Predictor predictor, IMeasuredRows file, ClassThresholds? thresholds = null)
{
    // A batch of this size keeps the runtime busy. A row of ten columns takes about 100 bytes.
    private const int BatchRows = 4096;

    // The runtime holds several copies of a batch as doubles. Wide rows get smaller batches, so that memory does not grow with the columns.
    private const int BatchValues = 1 << 18;

    // With fewer rows, the mean is typically wrong by more than a fifth of the deviation.
    private const int LeastForFigures = 25;

    // Fewer rows only show how they differ from each other. A single row becomes all zeros, whatever it holds.
    private const int FewestForFigures = 5;

    private readonly ClassCounter _score = new(Math.Max(1, predictor.Classes.Count));
    private readonly MarkedFiles _marked = new();
    private IReadOnlyList<NumberSums>? _errors;
    private int _scored;
    private int _gaps;
    private int _unusual;
    private int _withoutHistory;
    private string? _firstGap;
    private string? _remedy;

    private readonly DoubtfulCells _doubtful = new(predictor);
    private readonly OlderValues _older = new(predictor);
    private readonly int[] _history = ChangeFeatures.PlacesOf(predictor.Description);

    private readonly FileVotes? _votes =
        predictor.Labels.Count == 0 && file.Count > 0 && file.RecordingOf(0) is not null
            ? new(file, predictor.Classes, predictor.Description.ClassWeights, thresholds)
            : null;

    public IMeasuredRows File => file;

    /// <summary>Is called for each row, when it is predicted.</summary>
    public Action<PredictedRow>? OnRow { get; set; }

    /// <summary>True if each row also gets the class of its whole recording.</summary>
    public bool HasFileClass => _votes is not null;

    /// <inheritdoc cref="FileVotes.Matrix"/>
    public ConfusionMatrix? FileMatrix => _votes?.Matrix;

    /// <summary>Explains why some rows have no prediction, after all rows are read. Null if every row has one.</summary>
    public string? Gaps =>
        _firstGap is null
            ? null
            : $"{_firstGap}; rows without {(IsOfNumbers ? "a value" : "a class")}: {_gaps}. "
                + (_remedy ?? "Fill such cells, or learn the model with 'standardize', which makes a missing value the mean.");

    /// <summary>Warnings about unknown cells, failed reads, far values and missing values, after all rows are read.</summary>
    public IEnumerable<string> CellWarnings => _doubtful.Warnings;

    /// <summary>How many rows are above an autoencoder's limit, after all rows are read. Null for other models.</summary>
    public string? UnusualRows =>
        predictor.Origin.Limit is { } limit
            ? FormattableString.Invariant($"{_unusual} of {file.Count - _gaps} rows are unusual: their error is above {limit:G4}.")
            : null;

    /// <summary><see cref="UnusualRows"/>, followed by the lines of <see cref="MarkedFiles"/>.</summary>
    public string? Unusual =>
        UnusualRows is { } rows
            ? string.Join(Environment.NewLine, _marked.Lines([]).Prepend($"{rows} Of the held-out rows, at most 1 % are."))
            : null;

    /// <summary>True if each row is judged by an autoencoder's limit.</summary>
    public bool HasLimit => predictor.Origin.Limit is not null;

    /// <summary>A note on the classes that a Canoe site has borrowed ahead; null if there are none.</summary>
    public string? NotTested =>
        predictor.Origin.NotTested is { } classes
            ? $"note: borrowed, and not tested at this model's site: {string.Join(", ", classes)}"
            : null;

    /// <summary>The confusion matrix; null if the file has no labels that the model knows.</summary>
    public ConfusionMatrix? Matrix => _scored == 0 || IsOfNumbers ? null : _score.ToMatrix().Named(predictor.Classes);

    /// <summary>True for a model that gives measured values.</summary>
    public bool IsOfNumbers => predictor.Labels.Count > 0;

    /// <summary>The errors of each measured value; null if the file has no such values.</summary>
    public IReadOnlyList<NumberScore>? Numbers =>
        _errors is null || _scored == 0 || file.Measured is not { } measured ? null : NumberSums.ScoresOf(_errors, measured.Labels);

    /// <summary>Warnings that a simple rule beats a forecast, after all rows are read. Null for other models.</summary>
    public IReadOnlyList<string>? Doubts => predictor.Ahead is null ? null : [.. NumberSummary.Doubts(Numbers ?? [])];

    /// <summary>A note on the rows whose forecast lacks older values, after all rows are read. Null if there are none.</summary>
    public string? WithoutHistory =>
        _withoutHistory == 0
            ? null
            : $"note: {_withoutHistory} of {file.Count} rows lack values of the week before them, so their forecast may be less exact. "
                + "The first week of a file always does.";

    /// <summary>Names of the columns that the prediction adds.</summary>
    public IReadOnlyList<string> Added =>
        field ??= [.. PredictedColumns.Beside(file.Columns, predictor), .. HasFileClass ? ["fileClass"] : Array.Empty<string>()];

    /// <summary>A warning if mean and deviation come from too few rows.</summary>
    public string? FewRows { get; private set; }

    private int MaxRows => Math.Clamp(BatchValues / Math.Max(1, predictor.Description.Width), 1, BatchRows);

    /// <summary>Computes the mean and deviation from a file, if the model learned with local standardization.</summary>
    /// <exception cref="DatasetException">The file is missing, broken or too short, or the model needs no file.</exception>
    public void Standardize(string? like, CsvSpec? given)
    {
        if (predictor.Description.Standardize == "local")
        {
            if (like is null && file.Count is > 0 and < FewestForFigures)
            {
                throw new DatasetException(
                    $"{file.Name}: the model needs 'mean' and 'deviation' of this machine, which fewer than {FewestForFigures} rows "
                        + "cannot give. Name a longer file of the same machine with --like"
                );
            }

            var known = like is null ? file : MeasuredSamples.Read(like, predictor.Description, given);
            predictor.StandardizeBy(
                known.Parts(MaxRows).SelectMany(part => Batches(part).Select(batch => part.Rows(batch.First, batch.Count)))
            );
            FewRows =
                like is null && file.Count is > 0 and < LeastForFigures
                    ? $"{file.Name}: the model needs 'mean' and 'deviation' of this machine, and the file has too few rows ({file.Count}). "
                        + "The predictions may be wrong; name a longer file of the same machine with --like."
                    : null;
        }
        else if (like is not null)
        {
            throw new DatasetException("--like: the model has its own mean and deviation; leave the option out");
        }
    }

    /// <summary>Each row with its cells and its prediction. Enumerate it only once.</summary>
    public IEnumerable<PredictedRow> Rows()
    {
        var start = 0;
        foreach (var part in file.Parts(MaxRows))
        {
            foreach (
                var row in IsOfNumbers ? WithNumbers(part, start) : _votes?.AddTo(WithClasses(part, start)) ?? WithClasses(part, start)
            )
            {
                OnRow?.Invoke(row);
                yield return row;
            }

            start += part.Count;
        }
    }

    /// <summary>The picture or recording of a row; null for tables and arrays.</summary>
    public ClassFile? FileOf(int row) => (file as MeasuredSamples)?.FileOf(row);

    private IEnumerable<PredictedRow> WithNumbers(IMeasuredRows part, int start)
    {
        using var cells = part.Cells().GetEnumerator();
        var errors = part.Measured is { } measured ? new NumberCounter(measured) : null;
        var width = predictor.Labels.Count;
        foreach (var (first, count) in Batches(part))
        {
            var rows = part.Rows(first, count);
            var values = predictor.PredictNumbers(rows, out var maps);
            var places = maps.Length / count;
            for (var at = 0; at < count && cells.MoveNext(); at++)
            {
                float[] own = values[(at * width)..((at + 1) * width)];
                if (part.IsOfOtherSeries(first + at))
                {
                    Array.Fill(own, float.NaN); // The file's warnings count these rows.
                }
                else if (_older.Lacking(rows, at) is { } lacking)
                {
                    // Training skips such rows too.
                    Array.Fill(own, float.NaN);
                    _gaps++;
                    _remedy ??= _firstGap is null ? OlderValues.RemedyFor(lacking) : null;
                    _firstGap ??= $"{part.Place(first + at)}: the file has no value for '{Excerpt.Of(lacking)}'";
                }
                else if (Examine(part, first, rows, at, isPredicted: !Array.Exists(own, float.IsNaN)) && HasValues(part, first + at))
                {
                    _scored++;
                    // The file has measured values, so errors is not null.
                    errors!.Add(Array.ConvertAll(own, static value => (double)value), first + at);
                }

                _withoutHistory += !float.IsNaN(own[0]) && LacksHistory(rows, at) ? 1 : 0;
                var isUnusual = predictor.IsUnusual(own[0]);
                _unusual += isUnusual == true ? 1 : 0;
                if (isUnusual is { } isMarked && FileOf(first + at) is { } source)
                {
                    _marked.Add(source, isMarked);
                }

                yield return new PredictedRow(start + first + at, cells.Current, default, default, own)
                {
                    IsUnusual = isUnusual,
                    Map = maps.AsMemory(at * places, places),
                    Source = (part, first + at),
                    EndsBatch = at == count - 1,
                };
            }
        }

        // The sums are exact, so they do not depend on the parts. A part with an infinite prediction has none, and then the file has none.
        var sums = errors?.ToSums();
        _errors = _errors is null || sums is null ? sums : [.. _errors.Zip(sums, static (before, next) => before.Plus(next))];
    }

    private bool LacksHistory(MeasuredRows rows, int row) =>
        Array.Exists(_history, place => float.IsNaN(rows.Numbers[(row * predictor.Columns.Numbers.Count) + place]));

    private bool HasValues(IMeasuredRows part, int row)
    {
        var width = predictor.Labels.Count;
        for (var at = 0; part.Measured is not null && at < width; at++)
        {
            if (double.IsNaN(part.Measured.Values.Span[(row * width) + at]))
            {
                return false;
            }
        }

        return part.Measured is not null;
    }

    private IEnumerable<PredictedRow> WithClasses(IMeasuredRows part, int start)
    {
        using var cells = part.Cells().GetEnumerator();
        foreach (var (first, count) in Batches(part))
        {
            var rows = part.Rows(first, count);
            var predictions = predictor.Predict(rows, out var probabilities);
            for (var at = 0; at < count && cells.MoveNext(); at++)
            {
                var own = probabilities.AsMemory(at * predictor.Classes.Count, predictor.Classes.Count);
                var prediction = thresholds?.Choose(own.Span) ?? predictions[at];
                if (Examine(part, first, rows, at, isPredicted: prediction.Index >= 0) && part.LabelOf(first + at) is >= 0 and var label)
                {
                    _scored++;
                    _score.Add(label, prediction.Index);
                }

                yield return new PredictedRow(start + first + at, cells.Current, prediction, own, [])
                {
                    Source = (part, first + at),
                    EndsBatch = at == count - 1,
                };
            }
        }
    }

    // Notes what is wrong with a row's values, and returns isPredicted.
    private bool Examine(IMeasuredRows part, int first, MeasuredRows rows, int at, bool isPredicted)
    {
        var width = rows.Numbers.Length / rows.Count;
        var numbers = rows.Numbers.AsMemory(at * width, width);
        if (isPredicted)
        {
            _doubtful.AddPredicted(part, first + at, numbers);
        }
        else if (!_doubtful.AddFailed(part, first + at, numbers, TextsOf(rows, at)))
        {
            _gaps++;
            _firstGap ??= $"{part.Place(first + at)}: {ReasonOf(rows, at)}";
        }

        return isPredicted;
    }

    private static string[] TextsOf(MeasuredRows rows, int row) => [.. rows.Texts.Select(column => column[row])];

    private string ReasonOf(MeasuredRows rows, int row)
    {
        var numbers = predictor.Columns.Numbers;
        var texts = predictor.Columns.Texts;
        var each = predictor.Description.Window is { IsRaw: true } window ? window.Samples : 1;
        var odd = numbers
            .Where((_, at) => !rows.Numbers.Skip(((row * numbers.Count) + at) * each).Take(each).All(float.IsFinite))
            .Concat(texts.Where((_, at) => rows.Texts[at][row].Length == 0))
            .FirstOrDefault();
        return odd is null ? "the model gives no number for this row" : $"column '{Excerpt.Of(odd)}' is empty or too large";
    }

    private IEnumerable<(int First, int Count)> Batches(IMeasuredRows rows)
    {
        var maxRows = MaxRows;
        for (var first = 0; first < rows.Count; first += maxRows)
        {
            yield return (first, Math.Min(maxRows, rows.Count - first));
        }
    }
}
