using FlameEdge.Diagnostics;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>
/// Opens ONNX Runtime sessions for a gateway that also runs other work. They use few threads, never spin, and report errors only as
/// exceptions.
/// </summary>
internal static class Sessions
{
    /// <summary>Opens a model from memory.</summary>
    /// <exception cref="ModelMismatchException">The runtime found an operator, a type or a size that does not fit.</exception>
    public static InferenceSession Open(byte[] model, string name, GraphOptimizationLevel optimization, int threads = 1)
    {
        using var options = new SessionOptions();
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
