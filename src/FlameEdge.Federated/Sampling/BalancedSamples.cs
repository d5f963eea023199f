using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Sampling;

/// <summary>
/// The client's side of FedBalancer. It remembers each row's loss, chooses the rows to train on, and reports the losses that the aggregator
/// needs.
/// </summary>
/// <remarks>
/// All rows are measured before the first training. Later, only the chosen rows are measured, under the model that is about to be trained.
/// The state is stored with its update (<see cref="CarriedVectors"/>). Only <see cref="RecordTransferTime"/> is thread-safe.
/// </remarks>
internal sealed class BalancedSamples : IDisposable
{
    // Indices into the vector that is carried with the losses.
    private const int Measured = 0,
        PerRow = 1,
        OnTheWay = 2;
    private const double Percentile = 0.8;
    private readonly SamplerSpec _spec;
    private readonly TrainingSpec _training;
    private readonly Dataset _data;
    private readonly SampleLosses _measure;
    private readonly float[] _losses;
    private readonly float[] _speedState = new float[3];
    private double _secondsPerRow;
    private double _onTheWay = -1;
    private int _rows;

    /// <param name="spec">The job's sampler settings.</param>
    /// <param name="trainer">A trainer that was opened for <paramref name="data"/>.</param>
    /// <param name="data">All rows that may be learned from.</param>
    /// <param name="training">This worker's training settings.</param>
    public BalancedSamples(SamplerSpec spec, ITrainer trainer, Dataset data, TrainingSpec training)
    {
        _spec = spec;
        _data = data;
        _training = training;
        _measure = new SampleLosses(trainer, training);
        _losses = new float[data.Count];
        State = [new StateVector("sample-losses", _losses), new StateVector("sample-speed", _speedState)];
    }

    /// <summary>A client trains on at least these rows, however short the time is.</summary>
    public RowFloor Floor { get; init; }

    /// <summary>The vectors that a client keeps between rounds.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>The losses of the last training; null if one is not finite.</summary>
    public FedBalancerReport? Report { get; private set; }

    /// <summary>Records the seconds that a model and its update spent in transfer, as the aggregator measured them.</summary>
    public void RecordTransferTime(double? seconds)
    {
        if (seconds is >= 0 and <= float.MaxValue)
        {
            Volatile.Write(ref _onTheWay, seconds.Value);
        }
    }

    /// <summary>Chooses rows and trains on them.</summary>
    /// <param name="trainer">Holds the parameters that training starts from.</param>
    /// <param name="threshold">The aggregator's loss threshold.</param>
    /// <param name="left">The time until the round's deadline; null for none.</param>
    /// <param name="seed">The seed of this training.</param>
    public TrainingResult Train(ITrainer trainer, double threshold, TimeSpan? left, ulong seed, CancellationToken cancellationToken)
    {
        var isFirst = _speedState[Measured] == 0;
        if (isFirst)
        {
            _measure.Measure(_data, cancellationToken).CopyTo(_losses, 0);
        }

        var chosen = FedBalancerSampler.Choose(
            _losses,
            threshold,
            Fitting(left),
            _spec.HardShare,
            new PortableRandom(Seeds.Derive(seed, "samples", 0))
        );
        _rows = chosen.Length;
        var learned = _rows == _data.Count ? _data : RowSplit.Rows(_data, chosen);
        if (!isFirst)
        {
            var measured = _measure.Measure(learned, cancellationToken);
            for (var i = 0; i < _rows; i++)
            {
                _losses[chosen[i]] = measured[i];
            }
        }

        _speedState[Measured] = 1;
        Report = ReportOn(chosen);
        return trainer.Train(learned, seed, cancellationToken);
    }

    /// <summary>
    /// Records how long measuring and training took, including the wait for a processor. For a stopped training, the time is a lower bound.
    /// </summary>
    public void Took(TimeSpan elapsed, bool isWhole)
    {
        if (_rows > 0)
        {
            var now = elapsed.TotalSeconds / ((double)_rows * _training.Epochs);
            _secondsPerRow = isWhole ? now : Math.Max(now, _secondsPerRow);
            _rows = 0;
        }

        (_speedState[PerRow], _speedState[OnTheWay]) = ((float)_secondsPerRow, (float)Math.Max(0, Volatile.Read(ref _onTheWay)));
    }

    /// <inheritdoc/>
    public void Dispose() => _measure.Dispose();

    // A client that does not know its speed yet trains on all rows. Every client trains on at least one batch.
    private int Fitting(TimeSpan? left)
    {
        if (_secondsPerRow == 0)
        {
            _secondsPerRow = _speedState[PerRow];
        }

        var known = Volatile.Read(ref _onTheWay);
        return left is not { } deadline || _secondsPerRow <= 0
            ? _data.Count
            : Math.Max(
                Math.Min(_data.Count, Math.Max(Floor.Rows, _training.BatchSize ?? 1)),
                FedBalancerSampler.Trainable(
                    deadline,
                    TimeSpan.FromSeconds(known < 0 ? _speedState[OnTheWay] : known),
                    _secondsPerRow,
                    _training.Epochs
                )
            );
    }

    private FedBalancerReport? ReportOn(int[] chosen)
    {
        float[] sorted = [.. _losses.Order()];
        var report = new FedBalancerReport(
            sorted[0],
            At(Percentile * (sorted.Length - 1)),
            chosen.Sum(row => (double)_losses[row]),
            chosen.Length
        );
        return report.IsSound ? report : null;

        // Interpolates linearly between two ranks.
        double At(double rank)
        {
            var below = (int)rank;
            var above = Math.Min(below + 1, sorted.Length - 1);
            return sorted[below] + ((rank - below) * ((double)sorted[above] - sorted[below]));
        }
    }
}
