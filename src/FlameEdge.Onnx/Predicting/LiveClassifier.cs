using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Uses the <c>predictor.onnx</c> of a job on live data.</summary>
public sealed class LiveClassifier : IWindowClassifier, IWindowedModel
{
    private readonly Predictor _predictor;
    private readonly int[] _places;
    private readonly float[] _row;

    private LiveClassifier(Predictor predictor, int[] places)
    {
        _predictor = predictor;
        _places = places;
        _row = new float[places.Length];
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Classes => _predictor.Classes;

    /// <inheritdoc/>
    public bool NeedsScale => _predictor.Description.Standardize == "local";

    /// <inheritdoc/>
    DescribedWindow? IWindowedModel.Window => _predictor.Description.Window;

    /// <summary>Opens a job's predictor, for classes or measured values, or a classifier that the user made elsewhere.</summary>
    /// <inheritdoc cref="OpenClassifier"/>
    public static IWindowClassifier Open(byte[] content, string name, IReadOnlyList<string> values, IReadOnlyList<string> classes)
    {
        if (!PredictorFile.IsPredictor(ModelFile.Parse(content, name)))
        {
            return new OwnClassifier(content, name, values.Count, classes);
        }

        var predictor = Predictor.Open(content, name);
        try
        {
            if (predictor.Labels.Count > 0)
            {
                return new LiveNumbers(predictor, name, values);
            }

            var columns = predictor.Columns;
            var places = ColumnPlaces.Of(columns.Numbers, values);
            string[] missing = [.. columns.Numbers.Where((_, index) => places[index] < 0), .. columns.Texts];
            return missing.Length == 0
                ? new LiveClassifier(predictor, places)
                : throw Missing(name, predictor.Description, missing, values);
        }
        catch
        {
            predictor.Dispose();
            throw;
        }
    }

    /// <summary>Creates the exception for inputs that a model needs and the dataset's windows lack.</summary>
    internal static ModelMismatchException Missing(string name, DataDescription description, string[] missing, IReadOnlyList<string> values)
    {
        if (description.Window is not { Columns: { } columns, Features: { } features } window)
        {
            return new(
                $"{name} needs {string.Join(", ", missing)}, which the dataset's windows do not have; "
                    + $"they have {string.Join(", ", values)}"
            );
        }

        // A model of windows has hundreds of inputs, so the message names the three settings that produce them.
        var places = ColumnPlaces.Of(columns, WindowNames.FieldsOf(values));
        var fields = places.Contains(-1) ? $"\"fields\": {Listed(columns)}, " : string.Empty;
        return new(
            $"{name} needs {missing[0]}, which the dataset's windows do not have; write {fields}"
                + $"\"window\": {{ \"samples\": {window.Samples} }}, \"features\": {Listed(features)} in the dataset"
        );

        static string Listed(IEnumerable<string> names) => $"[{string.Join(", ", names.Select(static one => $"\"{one}\""))}]";
    }

    /// <inheritdoc/>
    public void ScaleBy(IReadOnlyList<float[]> windows) =>
        _predictor.StandardizeBy([new(windows.Count, [.. windows.SelectMany(window => _places.Select(place => window[place]))], [])]);

    /// <inheritdoc/>
    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window)
    {
        for (var column = 0; column < _places.Length; column++)
        {
            _row[column] = window[_places[column]];
        }

        var found = _predictor.ForMeasuredRows().Predict(new(1, _row, []))[0];
        return found.Index >= 0 ? (found.Class, found.Confidence) : null;
    }

    /// <inheritdoc/>
    public void Dispose() => _predictor.Dispose();
}
