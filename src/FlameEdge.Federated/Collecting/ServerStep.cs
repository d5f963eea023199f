using System.Numerics.Tensors;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Federated.Privacy;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Computes the next model from a round's updates, with the job's optimizer and rules.</summary>
/// <remarks>
/// A checkpoint is one blob of three consecutive parts: the model, the optimizer state that is sent with it, and the server's own state.
/// </remarks>
internal sealed class ServerStep
{
    private readonly IServerOptimizer _optimizer;
    private readonly RobustSpec? _robust;
    private readonly UpdateGuard _guard;
    private readonly ParameterLayout _model;
    private readonly List<StateVector> _own;
    private readonly bool _isPlain;
    private readonly double? _rate;
    private float[]? _mean;

    /// <param name="model">The layout of the job's model.</param>
    /// <param name="updates">The model's own learning method; null if updates are changes of the model.</param>
    public ServerStep(JobSpec job, ParameterLayout model, IOwnUpdates? updates = null)
    {
        _model = model;
        var kind = Optimizers.Of(job.Optimizer);
        _optimizer = updates?.Server ?? kind.Server(job.Optimizer, model);
        _robust = job.Robust;
        _guard = new(job.Privacy);
        _rate = PrivacyBudget.SamplingRateOf(job);
        _isPlain = updates is null && _robust is null && job.Privacy is null && kind.IsMean && (job.Optimizer.Rate is null or 1);
        Travel = TravelLayout.Of(job.Optimizer, model);
        Update = updates?.Layout ?? Travel;

        // The shared state is already in the part that is sent.
        _own = [.. _optimizer.State.Where(vector => !vector.Values.Span.Overlaps(_optimizer.Shared.Span))];
        Kept = TravelLayout.Extended(
            Travel,
            _own.Select(vector => ($"server/{vector.Name}", (IReadOnlyList<int>)[vector.Values.Length], ParameterKind.Buffer))
        );
    }

    /// <summary>The layout of the model and of the optimizer state that is sent with it.</summary>
    public ParameterLayout Travel { get; }

    /// <summary>The layout of a client's update.</summary>
    public ParameterLayout Update { get; }

    /// <summary>The layout of a checkpoint: <see cref="Travel"/>, then the server's own state.</summary>
    public ParameterLayout Kept { get; }

    /// <summary>The minimum number of updates for the next model.</summary>
    public int MinimumCount => MinimumAfter(0);

    /// <summary>The minimum number of updates after this many hostile updates were refused.</summary>
    public int MinimumAfter(int refused) => RobustRules.Of(_robust, refused)?.MinimumCount ?? 1;

    /// <summary>Creates a buffer for asynchronous updates that uses this optimizer.</summary>
    public FedBuff Buffer(int goal, int? maxStaleness) => new(_model, _optimizer, goal, maxStaleness);

    /// <summary>The values for a checkpoint; <paramref name="travel"/> itself if the server has no state of its own.</summary>
    public ParameterSet Keep(ParameterSet travel)
    {
        if (_own.Count == 0)
        {
            return travel;
        }

        var kept = new ParameterSet(Kept);
        travel.Values.CopyTo(kept.Values);
        var offset = Travel.Length;
        foreach (var vector in _own)
        {
            vector.Values.Span.CopyTo(kept.Values[offset..]);
            offset += vector.Values.Length;
        }

        return kept;
    }

    /// <summary>Restores the optimizer from a checkpoint, and returns the values that are sent to workers.</summary>
    public ParameterSet Resume(ParameterSet kept)
    {
        if (!_optimizer.Shared.IsEmpty)
        {
            kept.Values[_model.Length..Travel.Length].CopyTo(Shared.Span);
        }

        if (_own.Count == 0)
        {
            return kept;
        }

        var offset = Travel.Length;
        foreach (var vector in _own)
        {
            kept.Values.Slice(offset, vector.Values.Length).CopyTo(vector.Values.Span);
            offset += vector.Values.Length;
        }

        return new ParameterSet(Travel, kept.Values[..Travel.Length].ToArray());
    }

    /// <summary>Writes the next model and the shared optimizer state to <paramref name="next"/>.</summary>
    /// <param name="collected">At least <see cref="MinimumCount"/> updates.</param>
    /// <param name="updates">The stored updates, for a rule that must read each one.</param>
    /// <param name="participation">Share of the job's clients that was counted.</param>
    /// <param name="travel">The values that the round started from.</param>
    /// <param name="next">Receives the result. It has the layout of <paramref name="travel"/>.</param>
    public async Task StepAsync(
        CollectedRound collected,
        UpdateRows updates,
        double participation,
        ParameterSet travel,
        ParameterSet next,
        CancellationToken cancellationToken
    )
    {
        if (_isPlain)
        {
            collected.Sum!.AddMean(travel.Values, next.Values);
            return;
        }

        _mean ??= new float[Update.Length];
        if (_rate is { } drawn)
        {
            Estimate(_mean, collected, drawn * collected.Cohort.Count);
            Step(_mean, participation, travel, next);
            return;
        }

        if (RobustRules.Of(_robust, collected.Hostile) is not { } rule)
        {
            collected.Sum!.Mean(_mean);
        }
        else
        {
            await updates.AggregateAsync(rule, collected, Update, _mean, cancellationToken);
        }

        _guard.Hide(_mean, collected.Samples);
        Step(_mean, participation, travel, next, collected.Samples);
    }

    /// <summary>Writes the next model and the shared optimizer state to <paramref name="next"/>, from a mean of the updates.</summary>
    public void Step(Memory<float> mean, double participation, ParameterSet travel, ParameterSet next, long rows = 0)
    {
        travel.Values.CopyTo(next.Values);
        var changeLength = Update == Travel ? _model.Length : Update.Length;
        var change = mean[..changeLength];
        var beside = mean[changeLength..];
        _optimizer.Step(
            new RoundChange(change.Span)
            {
                MeanBeside = beside.Span,
                MeanSecond = beside.Length == _model.Length ? beside.Span : default,
                MeanWork = beside.Length == 1 ? beside.Span[0] : 1,
                Participation = participation,
                Rows = rows,
            },
            next.Values[.._model.Length]
        );
        _optimizer.Shared.Span.CopyTo(next.Values[_model.Length..]);
    }

    // Divides by the expected number of clients, because the number actually drawn would leak information about each client. If no client
    // was drawn, only the noise is released. Repeating or skipping the draw would reveal that it was empty, and the privacy accounting
    // would no longer apply.
    private void Estimate(Span<float> mean, CollectedRound collected, double expected)
    {
        if (collected.Counted.Count > 0)
        {
            collected.Sum!.Mean(mean);
            TensorPrimitives.Multiply(mean, (float)(collected.Counted.Count / expected), mean);
        }
        else
        {
            mean.Clear();
        }

        _guard.Hide(mean, expected);
    }

    // The memory of the optimizer's shared state.
    private Memory<float> Shared =>
        _optimizer.State.FirstOrDefault(vector => vector.Values.Span.Overlaps(_optimizer.Shared.Span))?.Values ?? default;
}
