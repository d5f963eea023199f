using System.Runtime.CompilerServices;
using FlameEdge.Data;
using FlameEdge.Data.Loading;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge;

/// <summary>
/// A learned model, loaded from the <c>predictor.onnx</c> of a run, or from the <c>model.safetensors</c> of a Torch module. It takes rows
/// as they were measured and is thread-safe.
/// </summary>
public sealed partial class FlameEdgeModel : IDisposable
{
    // Large enough that a thread switch costs little compared with the predictions.
    private const int RowsAtOnce = 1024;
    private const string NeedsFigures =
        "The model was learned with 'standardize: local' and needs 'mean' and 'deviation' of the machine, "
        + "so one row is not enough: give PredictAsync a file of the same machine";

    private readonly Predictor _predictor;
    private readonly CallGuard _calls;

    private FlameEdgeModel(Predictor predictor, string? version)
    {
        _predictor = predictor;
        _calls = new(this, predictor.Dispose);
        Version = version;
    }

    /// <summary>
    /// The name of the job's version that this model is, such as <c>machines@3fa1c0de</c>. Null for a model that was opened from a file.
    /// </summary>
    public string? Version { get; }

    /// <summary>The names of the columns that a row must have.</summary>
    public IReadOnlyList<string> Features => field ??= [.. _predictor.Columns.Numbers, .. _predictor.Columns.Texts];

    /// <summary>
    /// Names of the classes, in the order of <see cref="Prediction.Probabilities"/>; empty for a model of measured values.
    /// </summary>
    public IReadOnlyList<string> Classes => _predictor.Classes;

    /// <summary>
    /// Dimensions of the sample that <see cref="PredictSample"/> takes: [channels, height, width] of a picture, [columns, samples] of a raw
    /// window, or those of an array. Empty for a model that takes named columns.
    /// </summary>
    public IReadOnlyList<int> SampleShape => field ??= _predictor.Description.Axes ?? [];

    /// <summary>True if the model needs many rows of a machine, and cannot predict one alone.</summary>
    internal bool IsStandardizedLocally => _predictor.Description.Standardize == "local";

    private RowPrediction OneRow => field ??= new(_predictor);

    /// <summary>Opens a <c>predictor.onnx</c>.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is another kind of model.</exception>
    public static FlameEdgeModel Open(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        return new(Predictor.Open(path), version: null);
    }

    /// <summary>Opens the <c>model.safetensors</c> of a job with <c>kind: torch</c>, or a <c>predictor.onnx</c>.</summary>
    /// <param name="path">The file.</param>
    /// <param name="engine">A <c>TorchEngine</c> that has the job's module under the same name.</param>
    /// <exception cref="ModelMismatchException">There is no such file or module, or the module does not fit the file.</exception>
    /// <exception cref="UserCodeException">The module's own code has failed.</exception>
    public static FlameEdgeModel Open(string path, IEngine engine)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        ArgumentNullException.ThrowIfNull(engine);
        return Open(path, [engine]);
    }

    /// <summary>Opens a file with a program's engines.</summary>
    internal static FlameEdgeModel Open(string path, IReadOnlyList<IEngine> engines) =>
        new(Predictor.Open(PredictorFile.Read(path), Path.GetFileName(path), engines), version: null);

    /// <summary>Opens a version of a job from its bytes. <paramref name="name"/> names the model in errors.</summary>
    internal static FlameEdgeModel Of(byte[] content, string name, string? version, IReadOnlyList<IEngine> engines) =>
        new(Predictor.Open(PredictorFile.Parse(content, name), name, engines), version);

    /// <summary>
    /// Writes the model to a file, which <see cref="Open(string)"/> and any program with ONNX Runtime can read. An existing file is
    /// replaced.
    /// </summary>
    /// <remarks>The file of a Torch module is a safetensors file, for <see cref="Open(string, IEngine)"/>.</remarks>
    /// <exception cref="StateException">The file cannot be written.</exception>
    /// <exception cref="ObjectDisposedException">The model is disposed.</exception>
    public void Save(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        _calls.ThrowIfClosed();
        DurableFile.Write(Path.GetFullPath(path), new(_predictor.Content));
    }

    /// <summary>Predicts the class or the measured values of a row.</summary>
    /// <param name="row">
    /// A value for each of <see cref="Features"/>: a number, a text, or null if the value is missing. Other columns are ignored.
    /// A value means what its cell means in a CSV file, in every culture: <c>"58,2"</c> is 58.2, <c>"n/a"</c> and <see cref="DBNull"/> are
    /// missing, a bool is <c>true</c> or <c>false</c>, and an enum is its name. JSON values count as what they hold.
    /// In place of <c>calendar hour</c> and <c>calendar weekday</c>, give the time column as a <see cref="DateTime"/>.
    /// The older values of a forecast with <c>history</c>, such as <c>power 6d before</c>, may be left out.
    /// </param>
    /// <exception cref="ArgumentException">
    /// A column is missing, or its value is of another kind than the model learned from, is too large, or can be read in two ways, as
    /// <c>"1,234"</c> can. Or the time has another UTC offset than a forecast has learned. The message names the column.
    /// </exception>
    /// <exception cref="InvalidOperationException">
    /// The model takes images, or needs many rows of a machine to know its usual values: use
    /// <see cref="PredictAsync(string, CancellationToken)"/>.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The model is disposed.</exception>
    public Prediction Predict(IReadOnlyDictionary<string, object?> row)
    {
        ArgumentNullException.ThrowIfNull(row);
        using var call = _calls.Enter();
        return SampleShape.Count > 0
                ? throw new InvalidOperationException("The model takes pictures, raw windows or values without names. Use PredictSample")
            : IsStandardizedLocally ? throw new InvalidOperationException(NeedsFigures)
            : Signed(OneRow.Of(row));
    }

    /// <summary>Predicts the class or the measured values of a picture, a raw window or an array.</summary>
    /// <param name="sample">
    /// The values in the order of <see cref="SampleShape"/>, as they were measured. Pixels are from 0 to 255, and sound is from -1 to 1. A
    /// window has all samples of the first of <see cref="Features"/>, then those of the next.
    /// </param>
    /// <exception cref="ArgumentException">The sample has another size.</exception>
    /// <exception cref="InvalidOperationException">
    /// The model takes named columns, or needs many rows of a machine to know its usual values: use
    /// <see cref="PredictAsync(string, CancellationToken)"/>.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The model is disposed.</exception>
    public Prediction PredictSample(ReadOnlySpan<float> sample)
    {
        using var call = _calls.Enter();
        if (SampleShape.Count == 0 || IsStandardizedLocally)
        {
            throw new InvalidOperationException(SampleShape.Count == 0 ? "The model takes named columns. Use Predict" : NeedsFigures);
        }

        return sample.Length == _predictor.Description.Width
            ? Signed(OneRow.Of(sample, []))
            : throw new ArgumentException($"The model takes {string.Join(" x ", SampleShape)} values, not {sample.Length}", nameof(sample));
    }

    /// <summary>Predicts the class or the measured values of each row of a file, in its order.</summary>
    /// <remarks>A model of windows cuts a file of raw samples as its job did, and gives one prediction for each window.</remarks>
    /// <param name="csvFile">
    /// A CSV or JSON file with the columns that the model learned from, in any order. Or an npz file, a picture, a recording, or a
    /// folder of pictures or recordings.
    /// </param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="DatasetException">The file is missing or broken, lacks a column, or has another rate or clock.</exception>
    /// <exception cref="ObjectDisposedException">The model was disposed before the stream began.</exception>
    public IAsyncEnumerable<Prediction> PredictAsync(string csvFile, CancellationToken cancellationToken = default) =>
        PredictAsync(csvFile, encoding: null, cancellationToken);

    /// <summary>Predicts each row of a table that is not in UTF-8, in its order.</summary>
    /// <param name="csvFile">A CSV or JSON file with the columns that the model learned from, in any order.</param>
    /// <param name="encoding">The file's code page, such as <c>windows-1252</c>; null for UTF-8. A byte-order mark counts first.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="DatasetException">The file is missing or broken, lacks most columns, or has another encoding.</exception>
    /// <exception cref="ObjectDisposedException">The model was disposed before the stream began.</exception>
    public IAsyncEnumerable<Prediction> PredictAsync(string csvFile, string? encoding, CancellationToken cancellationToken = default) =>
        PredictAsync(csvFile, encoding, timeZone: null, cancellationToken);

    /// <summary>Predicts each row of a table whose times are on another clock than a forecast has learned, in its order.</summary>
    /// <param name="csvFile">A CSV or JSON file with the columns that the model learned from, in any order.</param>
    /// <param name="encoding">The file's code page, such as <c>windows-1252</c>; null for UTF-8. A byte-order mark counts first.</param>
    /// <param name="timeZone">The zone of the training files. Times in UTC or with an offset are converted to it; null for none.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="DatasetException">The file is missing or broken, lacks most columns, or has another encoding or clock.</exception>
    /// <exception cref="ObjectDisposedException">The model was disposed before the stream began.</exception>
    public IAsyncEnumerable<Prediction> PredictAsync(
        string csvFile,
        string? encoding,
        TimeZoneInfo? timeZone,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(csvFile);
        _calls.ThrowIfClosed();
        return RowsAsync(csvFile, new() { Encoding = encoding, Zone = timeZone }, cancellationToken);
    }

    /// <summary>
    /// Frees the model when the running calls and streams have ended. Later calls throw <see cref="ObjectDisposedException"/>.
    /// </summary>
    /// <remarks>Any thread may call it, also more than once. It does not wait. The properties stay readable.</remarks>
    public void Dispose() => _calls.Close();

    private async IAsyncEnumerable<Prediction> RowsAsync(
        string path,
        CsvSpec given,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var call = _calls.Enter();

        // Uses a separate predictor, so that this file's mean and deviation do not affect other calls.
        using var own = IsStandardizedLocally ? _predictor.OpenAgain() : null;
        var predictor = own ?? _predictor;
        var reading = Task.Run(() => ReadingBudget.Within(null, () => Read(predictor, path, given), cancellationToken), cancellationToken);
        var prediction = await reading.ConfigureAwait(false);
        using var parts = prediction.Rows().Select(row => Signed(Prediction.Of(predictor, row))).Chunk(RowsAtOnce).GetEnumerator();
        while (await Task.Run(parts.MoveNext, cancellationToken).ConfigureAwait(false))
        {
            foreach (var row in parts.Current)
            {
                yield return row;
            }
        }
    }

    private Prediction Signed(Prediction prediction) =>
        prediction with
        {
            Classes = Classes,
            Weights = _predictor.Description.ClassWeights,
            Version = Version,
        };

    private static FilePrediction Read(Predictor predictor, string path, CsvSpec given)
    {
        var prediction = new FilePrediction(predictor, MeasuredSamples.Read(path, predictor.Description, given));
        prediction.Standardize(like: null, given: null);
        return prediction;
    }
}
