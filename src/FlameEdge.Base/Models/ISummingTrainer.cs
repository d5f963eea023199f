using FlameEdge.Parameters;

namespace FlameEdge.Models;

/// <summary>A trainer whose model may be solved from sums over rows, in place of gradient steps.</summary>
internal interface ISummingTrainer
{
    /// <summary>Solves the model; null if this model learns by gradient steps.</summary>
    ISumSolver? Solver { get; }

    /// <summary>Writes the sums of the rows for the loaded model, divided by their number. Without rows they are zero.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="sums">Has the layout <see cref="ISumSolver.Sums"/>.</param>
    /// <exception cref="Diagnostics.DatasetException">The rows do not fit the model.</exception>
    void Sum(Dataset rows, Span<float> sums, CancellationToken cancellationToken);
}

/// <summary>Computes a model from the sums of all trainers. The same sums give the same bits on every processor.</summary>
internal interface ISumSolver
{
    /// <summary>The layout of a trainer's sums.</summary>
    ParameterLayout Sums { get; }

    /// <summary>Replaces the model that the sums were made for by the next one.</summary>
    /// <param name="sums">The sums of all rows, divided by their number.</param>
    /// <param name="rows">That number; above 0.</param>
    /// <param name="model">The model's values.</param>
    void Solve(ReadOnlySpan<float> sums, long rows, Span<float> model);
}
