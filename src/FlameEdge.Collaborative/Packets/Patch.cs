using FlameEdge.Collaborative.Networks;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Packets;

/// <summary>A helper's most significant changes of a network's front since the common start.</summary>
/// <param name="Changes">One for each learned tensor, in the order of the layout.</param>
/// <param name="Statistics">The helper's running statistics, which replace the start's.</param>
internal sealed record Patch(IReadOnlyList<SparseValues> Changes, float[] Statistics) : IFrontChange
{
    /// <summary>The standard deviation of the front's outputs at the helper; above 0.</summary>
    public float Divisor { get; init; } = 1;

    /// <summary>The mean of each output at the helper, over the divisor. Heads read output / divisor − centre.</summary>
    public SparseValues Centres { get; init; } = new(0, [], Half.Zero, []);

    /// <summary>True if the patch has the tensors of this network, and no negative variance.</summary>
    public bool Fits(ParameterLayout layout)
    {
        var learned = layout
            .Entries.Where(static entry => entry.Kind == ParameterKind.Trainable)
            .Select(static entry => entry.Length)
            .ToList();
        if (
            !learned.SequenceEqual(Changes.Select(static change => change.Length))
            || learned.Sum() + (long)Statistics.Length != layout.Length
        )
        {
            return false;
        }

        var parameters = new float[layout.Length];
        ApplyTo(layout, parameters);
        layout.KeepVariancesPositive(parameters);
        return parameters.AsSpan(learned.Sum()).SequenceEqual(Statistics);
    }

    /// <inheritdoc/>
    public void ApplyTo(ParameterLayout layout, Span<float> parameters)
    {
        foreach (var (change, tensor) in Changes.Zip(layout.Entries))
        {
            change.AddTo(parameters.Slice(tensor.Offset, tensor.Length));
        }

        Statistics.CopyTo(parameters[^Statistics.Length..]);
    }
}
