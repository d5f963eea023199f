using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Kernels;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>
/// Opens ONNX Runtime sessions for a gateway that also runs other work. They use few threads, never spin, and report errors only as
/// exceptions.
/// </summary>
internal static class Sessions
{
    // The time of the runtime's optimizer grows faster than the graph. For 6 000 nodes it is several seconds.
    private const int MostOptimizedNodes = 1500;

    // The runtime's memory plan compares shapes with each other. That is fast while they match, and slowest when many are partly known.
    private const int MostComputedShapes = 50;

    // A session registers the domain of our operators for the whole process. The runtime fails if two do so at once.
    private static readonly Lock s_registering = new();

    /// <summary>Opens a graph that this library has built from a checked model. It may contain our own operators.</summary>
    /// <param name="takesPixels">True if the values take megabytes. Without an arena, all sessions use the same room for them.</param>
    /// <exception cref="ModelMismatchException">The runtime found an operator, a type or a size that does not fit.</exception>
    public static InferenceSession OpenBuilt(ModelProto model, string name, int threads = 1, bool takesPixels = false)
    {
        WindowsRuntime.Start();
        using var options = new SessionOptions();

        // The first run fills the runtime's arena. A memory pattern would allocate the same room again for the later runs.
        options.EnableMemoryPattern = false;
        options.EnableCpuMemArena = !takesPixels;
        var isLarge = model.Graph.Node.Count > MostOptimizedNodes;
        var hasUnclearShapes = isLarge && model.Graph.Node.Count(static node => node.OpType == "Shape") > MostComputedShapes;
        var bytes = (hasUnclearShapes ? WithoutShapes(model) : model).ToByteArray();
        var optimization = isLarge ? GraphOptimizationLevel.ORT_DISABLE_ALL : GraphOptimizationLevel.ORT_ENABLE_ALL;
        if (model.Graph.Node.All(static node => node.Domain != OwnOperators.Domain))
        {
            return Open(bytes, name, optimization, threads, options);
        }

        OwnOperators.AddTo(options);
        lock (s_registering)
        {
            return Open(bytes, name, optimization, threads, options);
        }
    }

    /// <summary>Opens a model from memory.</summary>
    /// <exception cref="ModelMismatchException">The runtime found an operator, a type or a size that does not fit.</exception>
    public static InferenceSession Open(byte[] model, string name, GraphOptimizationLevel optimization, int threads = 1)
    {
        WindowsRuntime.Start();
        using var options = new SessionOptions();
        return Open(model, name, optimization, threads, options);
    }

    /// <summary>Opens a predictor from memory.</summary>
    /// <param name="takesPixels">True if the values take megabytes. Without an arena, all sessions use the same room for them.</param>
    /// <inheritdoc cref="OpenBuilt" path="/exception"/>
    public static InferenceSession OpenPredictor(byte[] model, string name, bool takesPixels)
    {
        WindowsRuntime.Start();
        using var options = new SessionOptions();
        options.EnableMemoryPattern = !takesPixels;
        options.EnableCpuMemArena = !takesPixels;
        return Open(model, name, GraphOptimizationLevel.ORT_ENABLE_ALL, threads: 1, options);
    }

    /// <summary>Options for runs, which a class may need before it opens its session.</summary>
    public static RunOptions NewRunOptions()
    {
        WindowsRuntime.Start();
        return new();
    }

    private static ModelProto WithoutShapes(ModelProto model)
    {
        var copy = model.Clone();
        copy.Graph.ValueInfo.Clear();
        foreach (var input in copy.Graph.Input)
        {
            input.Type?.TensorType?.Shape = null;
        }

        return copy;
    }

    private static InferenceSession Open(
        byte[] model,
        string name,
        GraphOptimizationLevel optimization,
        int threads,
        SessionOptions options
    )
    {
        options.ExecutionMode = ExecutionMode.ORT_SEQUENTIAL;
        options.IntraOpNumThreads = threads;
        options.InterOpNumThreads = 1;
        options.GraphOptimizationLevel = optimization;
        options.LogSeverityLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL;

        // A spinning thread pool would occupy a core that another worker needs.
        options.AddSessionConfigEntry("session.intra_op.allow_spinning", "0");
        options.AddSessionConfigEntry("session.inter_op.allow_spinning", "0");
        try
        {
            return new InferenceSession(model, options);
        }
        catch (OnnxRuntimeException exception)
        {
            throw new ModelMismatchException(
                $"{name}: ONNX Runtime cannot load the model: {exception.Message.TrimEnd('.', '\n', ' ')}; export it again with operator set 18",
                exception
            );
        }
    }
}
