using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// Buffered asynchronous aggregation: buffer += d / √(1 + staleness). After K updates, the server steps with the mean, buffer / K.
/// </summary>
/// <remarks>
/// Staleness is the number of steps that the model has made since the update's base. As published, the sum is divided by K, not by the sum
/// of factors, and updates are not weighted by samples. Buffers of the model (batch-norm statistics) are averaged without the factor. The
/// limit on staleness is an addition to the paper. Not thread-safe.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2106.06639">Nguyen et al. 2022, algorithm 1; the factor as in its experiments</seealso>
internal sealed class FedBuff
{
    private readonly IServerOptimizer _optimizer;
    private readonly IReadOnlyList<LayoutRun> _runs;
    private readonly ParameterLayout _layout;
    private readonly float[] _buffer;
    private readonly int _goal;
    private readonly long _maxStaleness;

    /// <param name="layout">The model's layout.</param>
    /// <param name="optimizer">Makes the step; the paper's is <see cref="FedAvg"/> with its η.</param>
    /// <param name="goal">K, at least 1.</param>
    /// <param name="maxStaleness">Updates of larger staleness are refused; null for no bound.</param>
    public FedBuff(ParameterLayout layout, IServerOptimizer optimizer, int goal, long? maxStaleness = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(goal);
        ArgumentOutOfRangeException.ThrowIfNegative(maxStaleness ?? 0, nameof(maxStaleness));
        _layout = layout;
        _optimizer = optimizer;
        _goal = goal;
        _maxStaleness = maxStaleness ?? long.MaxValue;
        _runs = LayoutRun.Of(layout);
        _buffer = new float[layout.Length];
        State = [new StateVector("buffer", _buffer), .. optimizer.State];
    }

    /// <summary>The buffer and the optimizer's state. A checkpoint also stores <see cref="Version"/> and <see cref="Count"/>.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>The number of steps that the model has made.</summary>
    public long Version { get; private set; }

    /// <summary>The number of updates in the buffer.</summary>
    public int Count { get; private set; }

    /// <summary>Resumes from a checkpoint. Copy its vectors into <see cref="State"/> first.</summary>
    public void Restore(long version, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(version);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, _goal);
        Version = version;
        Count = count;
    }

    /// <summary>The weight of an update with this staleness: 1 / √(1 + staleness).</summary>
    public static double Factor(long staleness) => 1 / Math.Sqrt(1 + (double)staleness);

    /// <summary>Adds to the buffer a change that a client computed from the model of <paramref name="baseVersion"/>.</summary>
    /// <exception cref="ArgumentException">
    /// A length or version is wrong, a value is not finite, or the buffer is full and waits for <see cref="Step"/>.
    /// </exception>
    public UpdateFold Fold(ReadOnlySpan<float> change, long baseVersion)
    {
        _layout.RequireLength(change);
        ArgumentOutOfRangeException.ThrowIfNegative(baseVersion);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(baseVersion, Version);
        if (!TensorPrimitives.IsFiniteAll(change))
        {
            throw new ArgumentException("an update holds a value that is not finite", nameof(change));
        }

        if (Count == _goal)
        {
            throw new ArgumentException("the buffer is full: make the step first", nameof(change));
        }

        var staleness = Version - baseVersion;
        if (staleness > _maxStaleness)
        {
            return UpdateFold.TooStale;
        }

        var factor = (float)Factor(staleness);
        foreach (var run in _runs)
        {
            ParameterMath.AddScaled(
                change.Slice(run.Offset, run.Length),
                run.Kind == ParameterKind.Buffer ? 1 : factor,
                _buffer.AsSpan(run.Offset, run.Length)
            );
        }

        Count++;
        return Count == _goal ? UpdateFold.Full : UpdateFold.Buffered;
    }

    /// <summary>Updates <paramref name="model"/> in place to the next version, and empties the buffer.</summary>
    /// <exception cref="InvalidOperationException">The buffer is not full.</exception>
    public void Step(Span<float> model)
    {
        if (Count < _goal)
        {
            throw new InvalidOperationException($"the buffer holds {Count} updates of {_goal}");
        }

        TensorPrimitives.Divide(_buffer, _goal, _buffer);
        _optimizer.Step(new RoundChange(_buffer), model);
        Array.Clear(_buffer);
        Count = 0;
        Version++;
    }
}
