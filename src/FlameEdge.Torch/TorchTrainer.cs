using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using FlameEdge.Torch.Native;
using FlameEdge.Torch.Passes;
using FlameEdge.Torch.Training;
using static TorchSharp.torch;

namespace FlameEdge.Torch;

/// <summary>A model that TorchSharp trains. Each worker has its own; only <see cref="Dispose"/> is thread-safe.</summary>
/// <remarks>
/// The parameters are in one contiguous buffer, and the module's tensors are views of it. The same seed, parameters, data and thread count
/// give the same bits on the same computer. To ensure this, your own modules and losses train one at a time, because torch has one random
/// generator per process.
/// </remarks>
internal sealed partial class TorchTrainer : ITrainer, IGradientSource, IGradientCorrection, IRowLosses, ILayerInputs
{
    // A step leaves about a kilobyte of small objects. With a large processor cache, the garbage collector would let hundreds of megabytes
    // accumulate. Collecting generation 0 takes a fraction of a millisecond in FlameEdge's own programs. Others decide for themselves.
    private const long StepsPerCollection = 4096;

    private readonly Network _network;
    private readonly TrainingSpec _training;
    private readonly OwnLoss? _ownLoss;
    private readonly bool _needsTwoRows;
    private readonly StepRule _rule;
    private readonly CallGuard _calls;
    private IReadOnlyList<TapPoint>? _tapPoints;
    private BatchFeed? _feed;
    private Scorer? _scorer;
    private long _steps;

    internal TorchTrainer(Network network, TrainingSpec training, OwnLoss? ownLoss, bool needsTwoRows)
    {
        _network = network;
        _training = training;
        _ownLoss = ownLoss;
        _needsTwoRows = needsTwoRows;
        _rule = new StepRule(training, network.Tensors);
        _calls = new(this, Free);
    }

    public ParameterLayout Layout => _network.Tensors.Layout;

    string? ITrainer.Notice => StartNotice is null || SpareNotice is null ? StartNotice ?? SpareNotice : $"{StartNotice}; {SpareNotice}";

    /// <summary>What the job's model file lacks; null for nothing.</summary>
    internal string? StartNotice { get; init; }

    private string? SpareNotice =>
        _network is { SpareOutputs: > 0 and var spare, ClassCount: var classes }
            ? $"{spare} of the network's {spare + classes} outputs are spare; the classes take the first {classes}"
            : null;

    public IReadOnlyList<TapPoint> TapPoints
    {
        get
        {
            using var call = _calls.Enter();
            return _tapPoints ??= Taps.PointsOf(_network);
        }
    }

    public TapPoint? FrontEnd
    {
        get
        {
            using var call = _calls.Enter();
            return Taps.FrontEndOf(_network, _tapPoints ??= Taps.PointsOf(_network));
        }
    }

    TapPoint ILayerInputs.InputOf(int point)
    {
        using var call = _calls.Enter();
        return Taps.InputOf(_network, point);
    }

    public void Initialize(ulong seed)
    {
        using var call = _calls.Enter();
        _network.Initialize(seed);
        Restart();
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The length is not that of the layout.</exception>
    public void Load(ReadOnlySpan<float> parameters)
    {
        using var call = _calls.Enter();
        Layout.RequireLength(parameters);
        parameters.CopyTo(_network.Tensors.Values);
        Layout.KeepVariancesPositive(_network.Tensors.Values);
        Restart();
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The length is not that of the layout.</exception>
    public void Save(Span<float> parameters)
    {
        using var call = _calls.Enter();
        Layout.RequireLength(parameters);
        _network.Tensors.Values.CopyTo(parameters);
    }

    public void ScaleLearningRate(double factor)
    {
        using var call = _calls.Enter();
        _rule.Rate = _training.LearningRate * factor;
    }

    public void SetCorrection(ReadOnlySpan<float> correction)
    {
        using var call = _calls.Enter();
        if (!correction.IsEmpty)
        {
            Layout.RequireLength(correction);
        }

        _rule.SetCorrection(correction);
    }

    public IGradientPass OpenPass(IReadOnlyList<string> taps)
    {
        using var call = _calls.Enter();
        return new GuardedPass(new GradientPass(_network, _rule, Taps.Find(_network, taps), _training.Threads), _calls);
    }

    /// <inheritdoc/>
    /// <remarks>The optimizer's state starts at zero. Without rows, the result has no samples, no steps and loss 0.</remarks>
    /// <exception cref="DatasetException">The rows do not match the features and classes that the model was opened for.</exception>
    /// <exception cref="ModelMismatchException">Your module gives a wrong shape, or cannot train with a batch size of 1.</exception>
    /// <exception cref="UserCodeException">Your module or your loss has failed.</exception>
    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken)
    {
        using var call = _calls.Enter();
        data.RequireFit(_network.FeatureCount, _network.ClassCount, _training.PredictsNumbers);
        if (data.Count == 0)
        {
            return new TrainingResult(0, 0, 0);
        }

        if (_needsTwoRows && _training.BatchSize == 1)
        {
            throw new ModelMismatchException(
                $"the module '{_network.OwnName}' cannot train on a single row, as is usual with batch normalization; "
                    + "raise training.batchSize"
            );
        }

        using var threads = new ThreadLimit(_training.Threads);
        if (!_network.MayDraw && _ownLoss is null)
        {
            return TrainOn(data, seed, cancellationToken);
        }

        using var turn = SharedGenerator.Seed(seed);
        return TrainOn(data, seed, cancellationToken);
    }

    /// <inheritdoc/>
    /// <remarks>Without rows the score is 0.</remarks>
    /// <exception cref="DatasetException">The rows do not match the features and classes that the model was opened for.</exception>
    /// <exception cref="ModelMismatchException">Your module gives a wrong shape.</exception>
    /// <exception cref="UserCodeException">Your module or your loss has failed.</exception>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) =>
        WithScorer(data, scorer => scorer.Score(data, cancellationToken));

    float[] IRowLosses.LossesOf(Dataset data, CancellationToken cancellationToken) =>
        WithScorer(data, scorer => scorer.LossesOf(data, cancellationToken));

    /// <summary>Frees the native memory after the running calls. Later calls throw <see cref="ObjectDisposedException"/>.</summary>
    /// <remarks>Any thread may call it, also more than once. It does not wait.</remarks>
    public void Dispose() => _calls.Close();

    private void Free()
    {
        _scorer?.Dispose();
        _feed?.Dispose();
        _rule.Dispose();
        _network.Dispose();
    }

    private T WithScorer<T>(Dataset data, Func<Scorer, T> score)
    {
        using var call = _calls.Enter();
        data.RequireFit(_network.FeatureCount, _network.ClassCount, _training.PredictsNumbers);
        using var threads = new ThreadLimit(_training.Threads);
        _scorer ??= new Scorer(_network, _training, _ownLoss);
        if (_ownLoss is null)
        {
            return score(_scorer);
        }

        // An own loss may draw random numbers, which must not disturb another worker's training.
        using var turn = SharedGenerator.Seed(0);
        return score(_scorer);
    }

    private TrainingResult TrainOn(Dataset data, ulong seed, CancellationToken cancellationToken)
    {
        var feed = FeedOf(data);
        feed.Start(seed);
        _rule.Reset();

        // A single row has no statistics of its own, so batch normalization then uses the running ones.
        _network.Module.train(!_needsTwoRows || data.Count > 1);
        var stepCount = _training.Steps ?? checked(_training.Epochs * feed.BatchesPerEpoch);
        var loss = 0.0;
        for (var step = 0; step < stepCount; step++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            loss += Step(feed);
            if (++_steps % StepsPerCollection == 0 && OwnProcess.IsClaimed)
            {
                GC.Collect(0);
            }
        }

        return new TrainingResult(data.Count, stepCount, stepCount == 0 ? 0 : loss / stepCount);
    }

    // Makes one step and returns the loss before it. The scope disposes all temporary tensors.
    private float Step(BatchFeed feed)
    {
        using var scope = NewDisposeScope();
        var (samples, labels) = feed.Next();
        _network.Tensors.Gradients.zero_();

        // A user's code gets copies, because it may change or dispose its arguments, and the feed uses its tensors again.
        var logits = _network.LogitsOf(_network.OwnName is null ? samples : samples.clone());
        _network.RequireGradient(logits);
        var loss = _ownLoss?.Of(logits, labels.clone()) ?? Losses.Of(_training, logits, labels);
        Backward(loss);
        _rule.Apply();
        return loss.item<float>();
    }

    private void Backward(Tensor loss)
    {
        try
        {
            loss.backward();
        }
        catch (Exception error) when (UserFaults.IsWrapped(error) && _network.OwnName is { } module)
        {
            var when = _ownLoss is null ? "in the backward pass" : $"in the backward pass through it and the loss '{_ownLoss.Name}'";
            throw UserFaults.Failed(UserFaults.Module, module, when, error);
        }
        catch (Exception error) when (UserFaults.IsWrapped(error) && _ownLoss is not null)
        {
            throw UserFaults.Failed(UserFaults.Loss, _ownLoss.Name, "in the backward pass", error);
        }
    }

    private void Restart()
    {
        _rule.Reset();
        _rule.SetAnchor();
    }

    // A worker trains on the same rows in every round, so the feed and its buffers are reused.
    private BatchFeed FeedOf(Dataset data)
    {
        if (_feed is not null && ReferenceEquals(_feed.Data, data))
        {
            return _feed;
        }

        _feed?.Dispose();
        _feed = new BatchFeed(_network, data, _training.BatchSize, _needsTwoRows);
        return _feed;
    }
}
