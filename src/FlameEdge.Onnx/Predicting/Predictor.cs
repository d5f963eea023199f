using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting.Modules;
using FlameEdge.Onnx.Solving;
using FlameEdge.Onnx.Training;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Predicts classes or measured values with a <c>predictor.onnx</c>, or with the <c>model.safetensors</c> of a Torch module. It takes rows
/// as they were measured. All members except <see cref="StandardizeBy"/> are thread-safe.
/// </summary>
public sealed class Predictor : IDisposable
{
    private readonly InferenceSession _session;
    private readonly RowInputs _inputs;
    private readonly RunOptions _options = Sessions.NewRunOptions();
    private readonly string _name;
    private readonly string[] _output;
    private readonly CallGuard _calls;
    private readonly IReadOnlyList<IEngine> _engines;

    // With a module, the session only prepares the rows.
    private readonly ModuleOutputs? _module;

    // It holds at most one for each thread that has predicted at the same time.
    private readonly ConcurrentQueue<OneRowRun> _idle = new();
    private StandardFigures? _figures;
    private UnknownCells? _unknown;

    private Predictor(PredictorFile file, string name, IReadOnlyList<IEngine> engines)
    {
        Content = file.IsKept ? file.Module?.Content ?? file.Content : default;
        Description = file.Description;
        Classes = file.Classes;
        Origin = file.Origin;
        _name = name;
        _engines = engines;
        try
        {
            _module = file.Module is { } module ? new(module, Description, engines) : null;
            _session = TreeGraph.WithOwnOperator(file.Content) is { } trees
                ? Sessions.OpenBuilt(trees, name)
                : Sessions.OpenPredictor(file.Content, name, Description is { Shape: [_, _, _], IsTexture: false });
        }
        catch
        {
            _module?.Dispose();
            _options.Dispose();
            throw;
        }

        _inputs = new RowInputs(_session.InputNames, Description);
        _output =
        [
            _module is not null ? ModulePreparation.Output
            : Description.PredictsInput ? PredictorGraph.Error
            : Description.ScoredLabels.Count > 0 ? PredictorGraph.Values
            : "probabilities",
        ];
        MapShape =
            Description.PredictsInput
            && _module is null
            && _session.OutputMetadata.GetValueOrDefault(PatchNetwork.Map)
                is { IsTensor: true, Dimensions: [_, > 0 and var down, > 0 and var across] } map
            && map.ElementType == typeof(float)
                ? [down, across]
                : [];
        _calls = new(this, Free);
    }

    /// <summary>The bytes of the file.</summary>
    public ReadOnlyMemory<byte> Content { get; }

    /// <summary>The description of the data that the model learned from.</summary>
    public DataDescription Description { get; }

    /// <summary>Names of the classes, in the order of the probabilities; empty for a model that gives measured values.</summary>
    public IReadOnlyList<string> Classes { get; }

    /// <summary>The measured values that the model gives, with their units; empty for a model of one class per row.</summary>
    /// <remarks>An autoencoder gives <c>error</c>. A model of <c>predict: classes</c> gives the probability of each class.</remarks>
    public IReadOnlyList<NumberLabel> Labels =>
        field ??= Description.PredictsInput ? [new(PredictorGraph.Error, null, 0, 1)] : Description.ScoredLabels;

    /// <summary>The rows and columns of a picture's map, if the model has learned good parts from patches; otherwise empty.</summary>
    public IReadOnlyList<int> MapShape { get; }

    /// <summary>How long after a row's time the predicted value applies. Null if the value applies at the row's own time.</summary>
    public TimeSpan? Ahead => Description.Ahead is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

    /// <summary>The job and the run that the model comes from.</summary>
    public ModelOrigin Origin { get; }

    /// <summary>The columns that the model reads.</summary>
    public MeasuredColumns Columns => field ??= MeasuredColumns.Of(Description);

    /// <summary>True for a model that learned with <c>standardize: local</c>, until <see cref="StandardizeBy"/> is called.</summary>
    /// <remarks>
    /// While this is true, the model assumes that rows are already standardized. Measured rows then get wrong predictions.
    /// </remarks>
    public bool NeedsMeanAndDeviation => Description.Standardize == "local" && _figures is null;

    /// <summary>The number of outputs for a row: one for each of <see cref="Labels"/>, or else of <see cref="Classes"/>.</summary>
    internal int OutputCount => Labels.Count > 0 ? Labels.Count : Classes.Count;

    /// <summary>Finds the failed reads in a row.</summary>
    internal FarValues FarValues => field ??= new(Description);

    /// <summary>True for a monitor, whose telemetry has removed the failed reads. It keeps the values of a saturated sensor.</summary>
    /// <remarks>Set it before the first prediction.</remarks>
    internal bool TakesAllValues { get; set; }

    /// <summary>Finds the unknown cells in a row; null unless the model names a class for named columns.</summary>
    internal UnknownCells? Unknown =>
        _unknown ??=
            Labels.Count == 0 && Description is { Shape: null, Window: not { IsRaw: true } }
                ? new(Description, _figures, TakesAllValues ? null : FarValues)
                : null;

    /// <summary>Opens a <c>predictor.onnx</c> file.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or is not a predictor.</exception>
    public static Predictor Open(string path) => new(PredictorFile.Read(path), Path.GetFileName(path), []);

    /// <summary>Opens a <c>predictor.onnx</c>, or the <c>model.safetensors</c> of a module that the engine has.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or is neither, or the engine's module does not fit it.</exception>
    public static Predictor Open(string path, IEngine engine) => new(PredictorFile.Read(path), Path.GetFileName(path), [engine]);

    /// <summary>Opens a predictor from its bytes. <paramref name="name"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">The bytes are not a predictor.</exception>
    public static Predictor Open(byte[] content, string name) => new(PredictorFile.Parse(content, name), name, []);

    /// <summary>Takes mean and deviation from these rows, for models that learned with <c>standardize: local</c>.</summary>
    /// <exception cref="InvalidOperationException">The model did not learn with local standardization, so it needs no figures.</exception>
    public void StandardizeBy(IEnumerable<MeasuredRows> rows)
    {
        _calls.ThrowIfClosed();
        _figures =
            Description.Standardize == "local"
                ? LocalFigures.Of(Description, rows)
                : throw new InvalidOperationException("the model has its own mean and deviation");
        _unknown = null;
    }

    /// <summary>Predicts the class of each row.</summary>
    /// <exception cref="ArgumentException">The rows do not have the model's columns.</exception>
    /// <exception cref="ModelMismatchException">
    /// The file is damaged: it cannot run, or its class names do not match its outputs.
    /// </exception>
    /// <exception cref="InvalidOperationException">The model predicts values. Use <see cref="PredictNumbers(MeasuredRows)"/>.</exception>
    public IReadOnlyList<Prediction> Predict(MeasuredRows rows) => Predict(rows, out _);

    /// <summary>
    /// Predicts the class of each row and the probabilities of all classes, as [rows, <see cref="Classes"/>]. The probabilities are NaN if
    /// the class depends on a missing value, an unknown text, or a failed read such as 65535.
    /// </summary>
    /// <inheritdoc cref="Predict(MeasuredRows)"/>
    public IReadOnlyList<Prediction> Predict(MeasuredRows rows, out float[] probabilities)
    {
        if (Labels.Count > 0)
        {
            throw new InvalidOperationException("the model gives measured values, not classes");
        }

        var width = Classes.Count;
        probabilities = Run(rows);

        var predictions = new Prediction[rows.Count];
        for (var row = 0; row < predictions.Length; row++)
        {
            predictions[row] = PredictionOf(probabilities.AsSpan(row * width, width));
        }

        return predictions;
    }

    /// <summary>Predicts the measured values of each row.</summary>
    /// <returns>
    /// [rows, <see cref="Labels"/>], each in its own unit; NaN if a feature is missing and the model has no replacement for it, or if it
    /// is a failed read such as 65535.
    /// </returns>
    /// <exception cref="ArgumentException">The rows do not have the model's columns.</exception>
    /// <exception cref="ModelMismatchException">The file is damaged: it cannot run, or its labels do not match its outputs.</exception>
    /// <exception cref="InvalidOperationException">The model predicts classes. Use <see cref="Predict(MeasuredRows)"/>.</exception>
    public float[] PredictNumbers(MeasuredRows rows) =>
        Labels.Count > 0 ? Run(rows) : throw new InvalidOperationException("the model gives classes, not measured values");

    /// <summary>Predicts the error of each picture, and where it is unusual.</summary>
    /// <param name="rows">The pictures.</param>
    /// <param name="maps">
    /// [rows, <see cref="MapShape"/>]: the error at each place, from the top left. A picture's error is the largest of these. Empty if the
    /// model has no map.
    /// </param>
    /// <inheritdoc cref="PredictNumbers(MeasuredRows)"/>
    public float[] PredictNumbers(MeasuredRows rows, out float[] maps)
    {
        maps = [];
        return MapShape.Count == 0 ? PredictNumbers(rows) : Run(rows, [PredictorGraph.Error, PatchNetwork.Map], out maps);
    }

    /// <summary>True if an autoencoder's error is above its limit. Null for other models, without a limit, and for NaN.</summary>
    public bool? IsUnusual(float error) => Origin.Limit is { } limit && !float.IsNaN(error) ? error > (float)limit : null;

    /// <summary>Frees the native memory after the running calls. Later calls throw <see cref="ObjectDisposedException"/>.</summary>
    /// <remarks>Any thread may call it, also more than once. It does not wait.</remarks>
    public void Dispose() => _calls.Close();

    /// <summary>Opens a file that has been checked.</summary>
    /// <param name="engines">The program's engines, for a file that needs a module.</param>
    internal static Predictor Open(PredictorFile file, string name, IReadOnlyList<IEngine> engines) => new(file, name, engines);

    /// <summary>Opens the same model once more, without the figures of <see cref="StandardizeBy"/>.</summary>
    internal Predictor OpenAgain() => new(PredictorFile.Parse(Content.ToArray(), _name), _name, _engines);

    /// <summary>The names of the numbers of a row, with one for each raw sample.</summary>
    internal IReadOnlyList<string> InputNames() => Description.Window is { IsRaw: true } ? FeatureNames.Of(Description) : Columns.Numbers;

    /// <summary>Returns this predictor after checking that it can take measured rows.</summary>
    /// <exception cref="InvalidOperationException">The predictor still needs the mean and deviation.</exception>
    internal Predictor ForMeasuredRows() =>
        NeedsMeanAndDeviation
            ? throw new InvalidOperationException("the model needs 'mean' and 'deviation' of this machine; call ScaleBy first")
            : this;

    /// <summary>Computes the outputs for one row, and allocates little. It ignores <see cref="StandardizeBy"/>.</summary>
    /// <param name="outputs">Receives <see cref="OutputCount"/> probabilities or measured values.</param>
    /// <exception cref="ModelMismatchException">The file is damaged.</exception>
    internal void PredictRow(ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts, Span<float> outputs)
    {
        using var call = _calls.Enter();
        var run = _idle.TryDequeue(out var idle) ? idle : new OneRowRun(_session, Description);
        try
        {
            Finish(run.Run(_options, _output, numbers, texts), rows: 1, outputs);
            if (Unknown is not { } unknown)
            {
                BlankFailedReads(numbers, rows: 1, outputs);
            }
            else if (unknown.MayBeIn(numbers, texts))
            {
                Review(
                    unknown,
                    new(1, [.. numbers], Array.ConvertAll(texts.ToArray(), static text => new[] { text })),
                    outputs[..OutputCount]
                );
            }
        }
        catch (OnnxRuntimeException error)
        {
            throw CannotRun(error);
        }
        finally
        {
            _idle.Enqueue(run);
        }
    }

    /// <summary>The class that the model names for a row.</summary>
    internal Prediction PredictionOf(ReadOnlySpan<float> probabilities)
    {
        var best = ClassWeights.Choose(Description.ClassWeights, probabilities);
        return float.IsNaN(probabilities[best]) ? new(-1, "", 0) : new(best, Classes[best], probabilities[best]);
    }

    /// <summary>How many times the probability of a class counts when a class is named.</summary>
    internal float WeightOf(string name) =>
        Description.ClassWeights?.Where((_, index) => Classes.ElementAtOrDefault(index) == name).FirstOrDefault(1) ?? 1;

    private float[] Run(MeasuredRows rows) => Run(rows, _output, out _);

    private float[] Run(MeasuredRows rows, string[] names, out float[] maps)
    {
        maps = [];
        using var call = _calls.Enter();
        if (rows.Count == 0)
        {
            return [];
        }

        var outputs = Compute(rows, names, out maps);
        if (Unknown is not { } unknown)
        {
            BlankFailedReads(rows.Numbers, rows.Count, outputs);
        }
        else if (rows.Texts.Count > 0 || unknown.MayBeIn(rows.Numbers))
        {
            Review(unknown, rows, outputs);
        }

        return outputs;
    }

    private void Review(UnknownCells unknown, MeasuredRows rows, Span<float> probabilities) =>
        new GuessedRows(unknown, Description.ClassWeights, guesses => Compute(guesses, _output, out _)).Review(rows, probabilities);

    private float[] Compute(MeasuredRows rows, string[] names, out float[] maps)
    {
        using var inputs = _inputs.Of(rows, _figures);
        try
        {
            using var results = _session.Run(_options, inputs.Values, names);
            var outputs = new float[rows.Count * OutputCount];
            Finish(results[0], rows.Count, outputs);
            maps = names.Length > 1 ? MapsOf(results[1], rows.Count) : [];
            return outputs;
        }
        catch (OnnxRuntimeException error)
        {
            throw CannotRun(error);
        }
    }

    private void BlankFailedReads(ReadOnlySpan<float> numbers, int rows, Span<float> outputs)
    {
        if (TakesAllValues || !FarValues.RefusesFailedReads)
        {
            return;
        }

        var width = numbers.Length / rows;
        for (var row = 0; row < rows; row++)
        {
            if (FarValues.FailedIn(numbers.Slice(row * width, width)) >= 0)
            {
                outputs.Slice(row * OutputCount, OutputCount).Fill(float.NaN);
            }
        }
    }

    private float[] MapsOf(OrtValue result, int rows) =>
        result.GetTensorDataAsSpan<float>() is var values && values.Length == (long)rows * MapShape[0] * MapShape[1]
            ? values.ToArray()
            : throw ModelFile.Damaged(_name, "its map has another size than it states");

    private void Finish(OrtValue result, int rows, Span<float> outputs)
    {
        var values = result.GetTensorDataAsSpan<float>();
        if (_module is not null)
        {
            _module.Compute(values, outputs[..(rows * OutputCount)]);
            return;
        }

        if (values.Length != (long)rows * OutputCount)
        {
            throw new ModelMismatchException(
                $"the model has {values.Length / rows} outputs and names {OutputCount} of them; the file is damaged, fetch it again"
            );
        }

        values.CopyTo(outputs);
    }

    private ModelMismatchException CannotRun(OnnxRuntimeException error) =>
        ModelFile.Damaged(_name, $"ONNX Runtime cannot run it ({error.Message.ReplaceLineEndings(" ").TrimEnd('.', ' ')})");

    private void Free()
    {
        while (_idle.TryDequeue(out var run))
        {
            run.Dispose();
        }

        _options.Dispose();
        _session.Dispose();
        _module?.Dispose();
    }
}
