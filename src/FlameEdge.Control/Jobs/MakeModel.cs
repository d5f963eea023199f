namespace FlameEdge.Control.Jobs;

/// <summary>Builds <c>predictor.onnx</c>, the file that classifies rows, from the result of a job.</summary>
/// <param name="document">The job.</param>
/// <param name="snapshot">The snapshot with the learned model.</param>
/// <param name="fetch">Reads a file that the document names.</param>
/// <exception cref="Diagnostics.ModelMismatchException">The file cannot be built from this job's result.</exception>
internal delegate Task<ReadOnlyMemory<byte>> MakeModel(
    JobDocument document,
    ReadOnlyMemory<byte> snapshot,
    Func<string, Task<ReadOnlyMemory<byte>>> fetch
);
