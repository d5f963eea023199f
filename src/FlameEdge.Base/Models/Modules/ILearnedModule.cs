namespace FlameEdge.Models.Modules;

/// <summary>A user's module with learned values, in evaluation mode. Thread-safe, except for its disposal.</summary>
internal interface ILearnedModule : IDisposable
{
    /// <summary>Computes the raw outputs of prepared rows.</summary>
    /// <param name="samples">The rows, one after the other.</param>
    /// <param name="outputs">Receives <see cref="ModuleFile.Outputs"/> values for each row, or those of its part.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">The module has failed.</exception>
    void Run(ReadOnlySpan<float> samples, Span<float> outputs);
}
