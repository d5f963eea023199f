using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Sampling;

/// <summary>Sets FedBalancer's threshold and deadline for the clients of one aggregator, from the measurements of earlier rounds.</summary>
internal sealed class SamplerPace : IRoundPace
{
    public const string Collection = "sampling";
    private static readonly TimeSpan s_shortest = TimeSpan.FromMilliseconds(1);
    private readonly RoleContext _context;
    private readonly FedBalancerSettings _settings;
    private readonly Dictionary<WorkerId, long> _sent = [];
    private FedBalancerControl _control;
    private SamplingState? _state;
    private long _start;

    private SamplerPace(RoleContext context, FedBalancerSettings settings)
    {
        _context = context;
        _settings = settings;
        _control = new FedBalancerControl(settings);
    }

    /// <summary>
    /// Creates the pace; null unless the job has a sampler and the workers below are clients. Only their own aggregator sees their losses
    /// and speeds.
    /// </summary>
    /// <exception cref="TopologyException">The run is to be replayed.</exception>
    public static SamplerPace? For(RoleContext context, IChannel channel)
    {
        var lower = context.Job.Graph.Roles.First(role => role.Name == channel.Endpoint.OtherRole);
        return context.Job.Sampler is not { } spec || !lower.IsDataConsumer ? null
            : context.Replay is null ? new(context, FedBalancerSettings.Of(spec, context.Job.TrainingOf(lower.Name)))
            : throw new TopologyException(
                "a job with a sampler cannot be replayed, because each trainer's speed decided which rows it learned from"
            );
    }

    /// <inheritdoc/>
    public void Begin()
    {
        _sent.Clear();
        _start = _context.Time.GetTimestamp();
    }

    /// <inheritdoc/>
    public async Task<RoundTerms> PaceAsync(RoundTerms terms, IEnumerable<WorkerId> clients, CancellationToken cancellationToken)
    {
        var known = await LoadAsync(terms.Run, cancellationToken);
        List<ClientSpeed> speeds = [.. clients.Select(worker => known.Speeds.GetValueOrDefault(worker.Value)).OfType<ClientSpeed>()];
        return terms with { Pace = new(_control.LossThreshold, speeds.Count == 0 ? null : DeadlineOf(speeds)) };
    }

    /// <inheritdoc/>
    public void Sent(WorkerId worker) => _sent.TryAdd(worker, _context.Time.GetTimestamp());

    /// <inheritdoc/>
    public TimeSpan SinceSent(WorkerId worker) => _context.Time.GetElapsedTime(_sent.GetValueOrDefault(worker, _start));

    /// <inheritdoc/>
    public IEnumerable<StateChange> Learn(CollectedRound round)
    {
        var terms = round.Terms;
        if (_state?.Run != terms.Run)
        {
            return [];
        }

        if (_state.Round != terms.Round || _state.Ticket != terms.Ticket)
        {
            Take(round, _state);
        }

        return
        [
            new(Collection, _context.Worker.Id.Value, FederatedJson.Write(_state, SamplingJson.Default.SamplingState), IsManifest: true),
        ];
    }

    private void Take(CollectedRound round, SamplingState former)
    {
        // Always in the same order, so that the order of arrival changes no digit.
        List<StoredUpdate> reported =
        [
            .. round
                .Counted.Where(update => update is { Sampled: not null, Effort: not null })
                .OrderBy(update => update.Member, StringComparer.Ordinal),
        ];
        var speeds = former
            .Speeds.Where(known => round.Cohort.Any(worker => worker.Value == known.Key))
            .ToDictionary(StringComparer.Ordinal);
        foreach (var update in reported)
        {
            speeds[update.Member] = SpeedOf(update.Effort!);
        }

        if (reported.Count > 0)
        {
            // The first round has no deadline, because no speed is known. It is judged by the deadline that its measured speeds give.
            _control.Complete(
                [.. reported.Select(update => update.Sampled!)],
                round.Terms.Pace?.Deadline ?? DeadlineOf([.. reported.Select(update => speeds[update.Member])])
            );
        }

        _state = former with { Round = round.Terms.Round, Ticket = round.Terms.Ticket, Control = _control.State, Speeds = speeds };
    }

    // The time that was not spent on training counts as transfer.
    private ClientSpeed SpeedOf(Effort effort) => new(effort.OnTheWay, (effort.Seconds - effort.OnTheWay) / _settings.Epochs);

    private TimeSpan DeadlineOf(List<ClientSpeed> speeds)
    {
        var deadline = _control.Deadline([
            .. speeds.Select(speed => (s_shortest + TimeSpan.FromSeconds(speed.Transfer), TimeSpan.FromSeconds(speed.Epoch))),
        ]);
        return deadline < _context.Job.Rounds.Deadline ? deadline : _context.Job.Rounds.Deadline;
    }

    private async Task<SamplingState> LoadAsync(string run, CancellationToken cancellationToken)
    {
        if (_state?.Run == run)
        {
            return _state;
        }

        var kept = await _context.State.ReadAsync(Collection, _context.Worker.Id.Value, cancellationToken) is { } json
            ? FederatedJson.Read(json, SamplingJson.Default.SamplingState)
            : null;
        _state = kept?.Run == run ? kept : new() { Run = run };
        _control = new FedBalancerControl(_settings, _state.Control);
        return _state;
    }
}
