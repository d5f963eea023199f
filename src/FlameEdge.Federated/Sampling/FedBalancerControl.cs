namespace FlameEdge.Federated.Sampling;

/// <summary>
/// The server's side of FedBalancer. It sets the loss threshold for training and the deadline of each round. Every w rounds it compares the
/// benefit per second of the last two windows. If the benefit falls, the threshold rises and the deadline shortens; otherwise the reverse
/// happens.
/// </summary>
/// <seealso href="https://arxiv.org/abs/2201.01601">Shin et al. 2022, algorithms 2 (loss threshold), 3 (ratios) and 4 (deadline)</seealso>
internal sealed class FedBalancerControl
{
    private readonly FedBalancerSettings _settings;
    private readonly List<double> _benefits;
    private double _low;
    private double _high;

    /// <param name="settings">FedBalancer's constants.</param>
    /// <param name="state">A saved state to continue from; null to start anew.</param>
    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    public FedBalancerControl(FedBalancerSettings settings, FedBalancerState? state = null)
    {
        if (
            settings.Window < 1
            || settings.Epochs < 1
            || settings.LossStep is not (>= 0 and <= 1)
            || settings.DeadlineStep is not (>= 0 and <= 1)
        )
        {
            throw new ArgumentException($"a setting of FedBalancer is out of its range: {settings}", nameof(settings));
        }

        _settings = settings;
        (LossRatio, DeadlineRatio, _low, _high) = state is null
            ? (0, 1, 0, 0)
            : (state.LossRatio, state.DeadlineRatio, state.Low, state.High);
        _benefits = [.. state?.Benefits ?? []];
    }

    /// <summary>The current state, from which another control can continue.</summary>
    public FedBalancerState State => new(LossRatio, DeadlineRatio, _low, _high, [.. _benefits]);

    /// <summary>ltr, in [0, 1]: the position of the threshold between the low and the high losses.</summary>
    public double LossRatio { get; private set; }

    /// <summary>ddlr, in [0, 1]: the position of the round's deadline between the deadlines for one epoch and for all epochs.</summary>
    public double DeadlineRatio { get; private set; }

    /// <summary>Samples with this loss or more are worth training on; 0 in the first round.</summary>
    public double LossThreshold => _low + ((_high - _low) * LossRatio);

    /// <summary>
    /// The most efficient deadline for that many epochs: the time at which (clients done) / time is largest, the earliest on ties.
    /// </summary>
    /// <param name="speeds">
    /// Each client's time for both transfers, and for one epoch over its chosen samples. At least one client is needed, and its two times
    /// must add up to more than zero.
    /// </param>
    /// <param name="epochs">At least 1.</param>
    public static TimeSpan MostEfficient(IReadOnlyCollection<(TimeSpan Transfer, TimeSpan Epoch)> speeds, int epochs)
    {
        ArgumentOutOfRangeException.ThrowIfZero(speeds.Count, nameof(speeds));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(epochs);

        // The ratio rises only when a client finishes, so those times are the only candidates. At the i-th of the sorted times, i + 1
        // clients have finished.
        TimeSpan[] done = [.. speeds.Select(speed => speed.Transfer + (epochs * speed.Epoch)).Order()];
        var best = 0;
        for (var i = 1; i < done.Length; i++)
        {
            if ((i + 1) * (double)done[best].Ticks > (best + 1) * (double)done[i].Ticks)
            {
                best = i;
            }
        }

        return done[best];
    }

    /// <summary>How long the round waits: D(1) + (D(E) − D(1)) · ddlr.</summary>
    public TimeSpan Deadline(IReadOnlyCollection<(TimeSpan Transfer, TimeSpan Epoch)> speeds)
    {
        var one = MostEfficient(speeds, 1);
        return one + ((MostEfficient(speeds, _settings.Epochs) - one) * DeadlineRatio);
    }

    /// <summary>
    /// Ends a round that waited at most <paramref name="deadline"/> and returns its benefit: mean selected loss per second.
    /// </summary>
    /// <exception cref="ArgumentException">There are no reports, a number is not finite, or the deadline is not above zero.</exception>
    public double Complete(IReadOnlyCollection<FedBalancerReport> reports, TimeSpan deadline)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(deadline, TimeSpan.Zero);
        if (reports.Count == 0 || reports.Any(report => !report.IsSound))
        {
            throw new ArgumentException(
                "a round needs at least one report, and finite numbers of selected samples in each",
                nameof(reports)
            );
        }

        var benefit =
            reports.Sum(report => report.SelectedSum) / reports.Sum(report => (double)report.SelectedCount) / deadline.TotalSeconds;
        _low = reports.Min(report => report.Low);
        _high = reports.Average(report => report.High);
        _benefits.Add(benefit);
        if (_benefits.Count >= 2 * _settings.Window)
        {
            Adjust();
            _benefits.RemoveRange(0, _benefits.Count - _settings.Window);
        }

        return benefit;
    }

    private void Adjust()
    {
        var window = _settings.Window;
        var direction = _benefits[^(2 * window)..^window].Average() > _benefits[^window..].Average() ? 1 : -1;
        LossRatio = Math.Clamp(LossRatio + (direction * _settings.LossStep), 0, 1);
        DeadlineRatio = Math.Clamp(DeadlineRatio - (direction * _settings.DeadlineStep), 0, 1);
    }
}
