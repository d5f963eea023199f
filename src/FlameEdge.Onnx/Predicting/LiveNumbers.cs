using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Numbers;
using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Predicts measured values from live data with a job's <c>predictor.onnx</c>.</summary>
internal sealed class LiveNumbers : INumberModel, IWindowedModel
{
    private readonly Predictor _predictor;
    private readonly int[] _places;

    /// <param name="predictor">The job's predictor. This object disposes it.</param>
    /// <param name="name">The model's name in error messages.</param>
    /// <param name="values">The names of a window's values.</param>
    /// <exception cref="ModelMismatchException">The model needs values that the windows do not have.</exception>
    public LiveNumbers(Predictor predictor, string name, IReadOnlyList<string> values)
    {
        var description = predictor.Description;
        if (CalendarFeatures.TextOf(description) is { } calendar)
        {
            throw new ModelMismatchException(
                $"{name} needs the {calendar} on the clock of its files, which a monitor does not know. {CalendarFeatures.WayWithout}"
            );
        }

        if (description.HasHistory)
        {
            throw new ModelMismatchException($"{name} takes a week of history, which only files supply. Remove 'history' from the job");
        }

        var inputs = predictor.InputNames();
        DescribedFeature[] older = [.. description.Features.Where(static feature => feature.Kind == "lag")];
        _places = description.Window is { IsRaw: true } ? ColumnPlaces.Of(inputs, values) : [.. inputs.Select(PlaceOfInput)];
        string[] missing = [.. inputs.Where((_, index) => _places[index] < 0), .. predictor.Columns.Texts];
        if (missing.Length > 0)
        {
            throw LiveClassifier.Missing(name, description, missing, values);
        }

        _predictor = predictor;
        Older = [.. older.Select(feature => new OlderValue(PlaceOf(feature.Column, values), TimeSpan.FromSeconds(feature.Offset ?? 0)))];
        Places = [.. predictor.Labels.Select(label => PlaceOf(label.Column, values))];

        int PlaceOfInput(string column) =>
            Array.FindIndex(older, feature => feature.Input == column) is >= 0 and var at && PlaceOf(older[at].Column, values) >= 0
                ? values.Count + at
                : PlaceOf(column, values);
    }

    /// <inheritdoc/>
    public IReadOnlyList<NumberLabel> Labels => _predictor.Labels;

    /// <inheritdoc/>
    public DescribedWindow? Window => _predictor.Description.Window;

    /// <inheritdoc/>
    public TimeSpan? Ahead => _predictor.Ahead;

    /// <inheritdoc/>
    public IReadOnlyList<int> Places { get; }

    /// <inheritdoc/>
    public IReadOnlyList<OlderValue> Older { get; }

    /// <inheritdoc/>
    public bool NeedsScale => _predictor.Description.Standardize == "local";

    /// <inheritdoc/>
    public void ScaleBy(IReadOnlyList<float[]> windows) =>
        _predictor.StandardizeBy([
            RowsOf([.. windows.Select(window => (float[])[.. window, .. Older.Select(older => window[older.Place])])]),
        ]);

    /// <inheritdoc/>
    public float[] Predict(IReadOnlyList<float[]> windows) => _predictor.ForMeasuredRows().PredictNumbers(RowsOf(windows));

    /// <inheritdoc/>
    public void Dispose() => _predictor.Dispose();

    private MeasuredRows RowsOf(IReadOnlyList<float[]> windows) =>
        new(windows.Count, [.. windows.SelectMany(window => _places.Select(place => window[place]))], []);

    /// <summary>The place of a file's column among a window's values: its own name, or else its mean. -1 if there is neither.</summary>
    internal static int PlaceOf(string column, IReadOnlyList<string> values) =>
        ColumnPlaces.Of([column, $"{column} mean"], values).FirstOrDefault(static place => place >= 0, -1);
}
