using System.Numerics.Tensors;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Federated.Privacy;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// From a round's updates to the next model, as the job says. Three buffers follow one another: the model, what travels with it, and what only the server carries from round to round;
/// a checkpoint is one blob of all three.
/// </summary>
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

    /// <param name="job">The job.</param>
    /// <param name="model">Its model's tensors.</param>
    /// <param name="updates">The model's own way to learn; null if updates are changes of the model.</param>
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

        // What is shared is in the travelling part already.
        _own = [.. _optimizer.State.Where(vector => !vector.Values.Span.Overlaps(_optimizer.Shared.Span))];
        Kept = TravelLayout.Extended(
            Travel,
            _own.Select(vector => ($"server/{vector.Name}", (IReadOnlyList<int>)[vector.Values.Length], ParameterKind.Buffer))
        );
    }

    /// <summary>The model and what travels with it.</summary>
    public ParameterLayout Travel { get; }

    /// <summary>What a client sends.</summary>
    public ParameterLayout Update { get; }

    /// <summary><see cref="Travel"/> and what a checkpoint keeps besides.</summary>
    public ParameterLayout Kept { get; }

    /// <summary>The fewest updates the next model can be made of.</summary>
    public int MinimumCount => MinimumAfter(0);

    /// <summary>The same where so many hostile updates were refused.</summary>
    public int MinimumAfter(int refused) => RobustRules.Of(_robust, refused)?.MinimumCount ?? 1;

    /// <summary>A buffer of asynchronous updates whose step is this optimizer's.</summary>
    public FedBuff Buffer(int goal, int? maxStaleness) => new(_model, _optimizer, goal, maxStaleness);

    /// <summary>What a checkpoint keeps: <paramref name="travel"/> itself where there is nothing more.</summary>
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

    /// <summary>Goes on from a checkpoint; what travels of it.</summary>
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

    /// <summary>Writes the next model, and what travels with it, to <paramref name="next"/>.</summary>
    /// <param name="collected">At least <see cref="MinimumCount"/> updates.</param>
    /// <param name="updates">Where the updates themselves are, for a rule that must see each.</param>
    /// <param name="participation">Share of the job's clients that was counted.</param>
    /// <param name="travel">What the round started from.</param>
    /// <param name="next">Of the same layout; its former values do not matter.</param>
    /// <param name="cancellationToken">Stops it.</param>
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

    /// <summary>Writes the next model, and what travels with it, to <paramref name="next"/>, from a mean of the updates.</summary>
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

    // Divided by the clients expected, not by those drawn: how many these are would tell of each of them. Where nobody was drawn the noise alone is released. Another draw
    // in its place, or none, would show that it was empty, and would not be the draw whose privacy is counted.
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

    // Where the optimizer keeps what it shares.
    private Memory<float> Shared =>
        _optimizer.State.FirstOrDefault(vector => vector.Values.Span.Overlaps(_optimizer.Shared.Span))?.Values ?? default;
}
