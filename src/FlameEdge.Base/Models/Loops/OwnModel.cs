using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Topology;

namespace FlameEdge.Models.Loops;

/// <summary>The model of a job with an own loop. It holds only values, so that aggregators and tools need no loop.</summary>
/// <remarks>Its layout has the floating-point tensors of the job's file that are not frozen. All others keep the file's values.</remarks>
internal sealed class OwnModel : ITrainer, IModelExporter
{
    /// <summary>The name of the result.</summary>
    public const string ResultFile = "model.safetensors";

    /// <summary>How to get the file of the first weights.</summary>
    public const string HowToStart =
        "write it with flameedge.save(model, path), in C# with weights.Save(path), "
        + "or take start.safetensors from the results of a whole run";

    /// <summary>Why the result cannot be used as other models are.</summary>
    public const string NoPredictor =
        $"a model of kind: own has no ONNX form, so only your own program can use it: load {ResultFile} into your network";

    private static readonly string[] s_means = ["running_mean", "moving_mean"];
    private static readonly string[] s_variances = ["running_var", "moving_variance"];

    private readonly Dictionary<string, TensorEntry> _stored;

    // Null for a file that does not list its buffers. The usual endings of their names then decide.
    private readonly HashSet<string>? _buffers;

    // Empty while the values are those of the file.
    private ReadOnlyMemory<float> _values;

    private OwnModel(TensorFile file, ModelSpec model)
    {
        File = file;
        _stored = file.Header.Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        _buffers = TensorKinds.NamesOf(file.Header, TensorKinds.BuffersKey);
        List<string> names =
        [
            .. _stored.Keys.Where(name => _stored[name].Type.IsFloat).OrderBy(KindOf).ThenBy(static name => name, StringComparer.Ordinal),
        ];
        Base = new(file, FrozenTensors.Of(model, names));
        var learned = names.Where(name => !Base.Sent.Contains(name) && !Base.Names.Contains(name)).Select(name => _stored[name]).ToList();
        if (learned.Sum(static entry => (long)entry.Count) is not (> 0 and <= HeaderReader.MaxValues) and var count)
        {
            throw new ModelMismatchException(
                $"the model file '{model.Path}' has {count} floating-point values to learn, but needs 1 to {HeaderReader.MaxValues}; "
                    + "correct the file, or model.freeze"
            );
        }

        Layout = ParameterLayout
            .Of(learned.Select(entry => (entry.Name, entry.Shape, KindOf(entry.Name))))
            .WithVariances(static name => EndsWith(name, s_variances));
    }

    /// <summary>The job's file, with the first values.</summary>
    public TensorFile File { get; }

    /// <summary>The frozen tensors that each site has itself.</summary>
    public FrozenBase Base { get; }

    public ParameterLayout Layout { get; }

    public string Extension => Path.GetExtension(ResultFile);

    /// <summary>Opens the file of a job.</summary>
    /// <exception cref="TopologyException">The job names no file.</exception>
    /// <exception cref="ModelMismatchException">The file cannot be read, or has nothing to learn.</exception>
    public static OwnModel Open(ModelSpec model)
    {
        var file = WeightFiles.Open(model.Path ?? throw MissingPath(), model.Folder);
        try
        {
            return new(file, model);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>The error for a job whose workers run in several processes, and which names no file.</summary>
    public static TopologyException MissingPath() =>
        new($"model: path is missing, and workers in several processes need a file of the first weights; {HowToStart}");

    /// <summary>Opens the file, and checks its values.</summary>
    /// <inheritdoc cref="Open" path="/exception"/>
    public static void Check(ModelSpec model)
    {
        using var opened = Open(model);
        var room = new float[opened.Layout.Entries.Max(static entry => entry.Length)];
        foreach (var entry in opened.Layout.Entries)
        {
            opened.ReadFirst(entry, room.AsSpan(0, entry.Length));
        }
    }

    public void Initialize(ulong seed) => _values = default;

    public void Load(ReadOnlySpan<float> parameters) => Share(parameters.ToArray());

    /// <summary>Takes values without a copy, so the caller must not change them afterwards.</summary>
    public void Share(ReadOnlyMemory<float> parameters)
    {
        Layout.RequireLength(parameters.Span);
        _values = parameters;
    }

    public void Save(Span<float> parameters)
    {
        Layout.RequireLength(parameters);
        if (!_values.IsEmpty)
        {
            _values.Span.CopyTo(parameters);
            return;
        }

        foreach (var entry in Layout.Entries)
        {
            ReadFirst(entry, parameters.Slice(entry.Offset, entry.Length));
        }
    }

    // The loop gets the rate with each round.
    public void ScaleLearningRate(double factor) { }

    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) => throw OnlyTheLoop();

    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) => throw OnlyTheLoop();

    public void Export(string path)
    {
        using var target = System.IO.File.Create(path);
        Write(target, _values.Span);
    }

    /// <summary>Writes all tensors of the file, each in the file's type.</summary>
    /// <param name="values">The learned values; empty for those of the file.</param>
    public void Write(Stream target, ReadOnlySpan<float> values)
    {
        var places = Layout.Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        var header = TensorHeader.Aligned(File.Header.Entries, File.Header.Metadata);
        var piece = new byte[TensorFile.PieceBytes];
        target.Write(header.ToBytes());
        foreach (var entry in header.Entries)
        {
            if (values.IsEmpty || !places.TryGetValue(entry.Name, out var place))
            {
                File.CopyTo(_stored[entry.Name], target);
                continue;
            }

            for (var rest = values.Slice(place.Offset, place.Length); !rest.IsEmpty; )
            {
                var count = Math.Min(rest.Length, piece.Length / entry.Type.Size);
                entry.Type.Encode(rest[..count], piece);
                target.Write(piece, 0, count * entry.Type.Size);
                rest = rest[count..];
            }
        }
    }

    public void Dispose() => File.Dispose();

    private static InvalidOperationException OnlyTheLoop() => new("Only the user's loop trains and scores a model of kind 'own'.");

    private static bool EndsWith(string name, string[] endings) =>
        Array.Exists(endings, ending => name.EndsWith(ending, StringComparison.Ordinal));

    private ParameterKind KindOf(string name) =>
        _buffers?.Contains(name) ?? (EndsWith(name, s_means) || EndsWith(name, s_variances))
            ? ParameterKind.Buffer
            : ParameterKind.Trainable;

    // Masks of attention hold minus infinity. The change of such a value is not a number, so each update would be refused.
    private void ReadFirst(ParameterEntry entry, Span<float> values)
    {
        File.Read(_stored[entry.Name], values);
        if (!values.IsEmpty && !float.IsFinite(ParameterMath.LargestMagnitude(values)))
        {
            throw new ModelMismatchException(
                $"the model file's tensor {entry.Name} has values that are not finite; name it under model.freeze, or correct the file"
            );
        }
    }
}
