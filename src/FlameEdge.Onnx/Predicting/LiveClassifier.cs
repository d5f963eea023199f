using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Uses the <c>predictor.onnx</c> of a job on live data.</summary>
internal sealed class LiveClassifier : IWindowClassifier, IWindowedModel
{
    // The class of a window whose error is above an autoencoder's limit. Answers reserve the word "unusual".
    private const string Anomaly = "anomaly";

    // A raw window has thousands of values.
    private const int MaxListed = 64;

    private readonly Predictor _predictor;
    private readonly int[] _places;
    private readonly float[] _row;

    private LiveClassifier(Predictor predictor, int[] places, IReadOnlyList<string> classes)
    {
        Classes = classes;
        _predictor = predictor;
        _places = places;
        _row = new float[places.Length];
    }

    public IReadOnlyList<string> Classes { get; }

    public bool NeedsScale => _predictor.Description.Standardize == "local";

    DescribedWindow? IWindowedModel.Window => _predictor.Description.Window;

    /// <summary>Opens a job's predictor, a classifier that the user made elsewhere, or the file of a module that an engine has.</summary>
    /// <param name="limitBytes">Returns the agent's memory, which models of pictures and sound must fit; null for no limit.</param>
    internal static OpenClassifier OpenerWith(IReadOnlyList<IEngine> engines, Func<long?>? limitBytes = null)
    {
        var media = new MediaPredictors(engines, limitBytes ?? (static () => null));
        return (content, name, values, classes) =>
            MediaForm.FormatOf(values) is { } format
                ? MediaClassifier.Open(content, name, format, values, classes, media)
                : OpenWith(content, name, values, classes, engines);
    }

    private static IWindowClassifier OpenWith(
        byte[] content,
        string name,
        IReadOnlyList<string> values,
        IReadOnlyList<string> classes,
        IReadOnlyList<IEngine> engines
    )
    {
        if (!ModuleFile.IsSafetensors(content) && ModelFile.Parse(content, name) is var model && !PredictorFile.IsPredictor(model))
        {
            return OwnClassifier.Open(content, model, name, values, classes);
        }

        var predictor = Predictor.Open(PredictorFile.Parse(content, name), name, engines);
        predictor.TakesAllValues = true;
        try
        {
            if (predictor.Description.Shape is not null)
            {
                throw new ModelMismatchException(
                    $"{name} has learned from pictures or arrays; use a model of windows, or set 'format' to images"
                );
            }

            if (predictor.Description.Measured is not null)
            {
                return new LiveNumbers(predictor, name, values);
            }

            var inputs = predictor.InputNames();
            var places = ColumnPlaces.Of(inputs, values);
            if (predictor.Description.Window is null)
            {
                places = [.. places.Zip(inputs, (place, column) => place >= 0 ? place : LiveNumbers.PlaceOf(column, values))];
            }

            string[] missing = [.. inputs.Where((_, index) => places[index] < 0), .. predictor.Columns.Texts];
            return missing.Length == 0
                ? new LiveClassifier(
                    predictor,
                    places,
                    predictor.Description.PredictsInput ? ClassesOf(predictor.Origin, name, classes) : predictor.Classes
                )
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
            return new($"{name} needs {Some(missing)}, which the dataset's windows do not have; " + $"they have {Some(values)}");
        }

        // A model of windows has hundreds of inputs, so the message names the three settings that produce them.
        var places = ColumnPlaces.Of(columns, WindowNames.FieldsOf(values));
        var fields = places.Contains(-1) ? $"\"fields\": {Listed(columns)}, " : string.Empty;
        return new(
            $"{name} needs {missing[0]}, which the dataset's windows do not have; write {fields}"
                + $"\"window\": {{ \"samples\": {window.Samples} }}, \"features\": {Listed(features)} in the dataset"
        );

        static string Some(IReadOnlyList<string> names) => ShortList.Of(names, MaxListed);

        static string Listed(IEnumerable<string> names) => $"[{string.Join(", ", names.Select(static one => $"\"{one}\""))}]";
    }

    public double WeightOf(string name) => _predictor.WeightOf(name);

    public void ScaleBy(IReadOnlyList<float[]> windows) =>
        _predictor.StandardizeBy([new(windows.Count, [.. windows.SelectMany(window => _places.Select(place => window[place]))], [])]);

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window)
    {
        for (var column = 0; column < _places.Length; column++)
        {
            _row[column] = window[_places[column]];
        }

        var predictor = _predictor.ForMeasuredRows();
        if (predictor.Description.PredictsInput)
        {
            return predictor.IsUnusual(predictor.PredictNumbers(new(1, _row, []))[0]) is { } isUnusual
                ? (Classes[isUnusual ? 1 : 0], 1)
                : null;
        }

        var found = predictor.Predict(new(1, _row, []))[0];
        return found.Index >= 0 ? (found.Class, found.Confidence) : null;
    }

    public void Dispose() => _predictor.Dispose();

    /// <summary>The classes of an autoencoder: the healthy one, and that of an error above its limit.</summary>
    /// <remarks>A dataset with only its healthy class takes the further classes of a model. Any other would raise no alarm.</remarks>
    internal static string[] ClassesOf(ModelOrigin autoencoder, string name, IReadOnlyList<string> classes) =>
        autoencoder.Limit is null ? throw new ModelMismatchException($"{name} has no limit for its error; learn it again with holdOut: 20%")
        : classes is [var healthy and not Anomaly, ..] && (classes.Count == 1 || classes.Contains(Anomaly)) ? [healthy, Anomaly]
        : throw new ModelMismatchException($"{name} is an autoencoder; write \"classes\": [\"ok\", \"{Anomaly}\"] in the dataset");
}
