using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Ring;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.State;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Hybrid;

/// <summary>
/// The shared state of a group below an aggregator: first the round's model, then the mean of the members' changes. Every member stores the
/// mean, so any leader can send it.
/// </summary>
internal sealed class GroupLearner : ILedWork, IAsyncDisposable
{
    // The rest of the aggregator's deadline is left for the upload.
    private const double ShareOfDeadline = 0.8;
    private readonly RoleContext _context;
    private readonly LocalTraining _training;
    private readonly GroupUplink _uplink;
    private GroupMemberState? _state;
    private ParameterSet _values;

    // The leader scores a model before its ring's round begins.
    private CoreTime? _scoring;

    private GroupLearner(RoleContext context, LocalTraining training, GroupUplink uplink)
    {
        _context = context;
        _training = training;
        _uplink = uplink;
        _values = new ParameterSet(training.Layout);
    }

    /// <inheritdoc/>
    public RingStanding Standing => _state?.Standing ?? new(string.Empty, 0, string.Empty);

    /// <inheritdoc/>
    public int Length => _training.Layout.Length;

    /// <inheritdoc/>
    public bool CanTrain => _state is { Part: null };

    /// <inheritdoc/>
    public TimeSpan Deadline =>
        _state is null
            ? _context.Job.Rounds.Deadline
            : TimeSpan.FromSeconds(Math.Clamp(_state.Terms.RemainingSeconds, 0, _context.Job.Rounds.Deadline.TotalSeconds))
                * ShareOfDeadline;

    /// <inheritdoc/>
    public bool IsLed => _uplink.IsJoined;

    /// <inheritdoc/>
    public EndHead? End => _uplink.End;

    /// <inheritdoc/>
    public Task? News => _uplink.News;

    /// <summary>The weight of this member's change.</summary>
    public long Samples => _training.Samples;

    // The ring trains and sums only if CanTrain was true.
    private GroupMemberState State => _state ?? throw new InvalidOperationException("the group has received no model yet");

    /// <summary>Loads the training data and this member's last stored state of the group.</summary>
    /// <exception cref="TopologyException">The job uses a feature that a ring does not support.</exception>
    public static async Task<GroupLearner> OpenAsync(RoleContext context, IChannel upper, CancellationToken cancellationToken)
    {
        var learner = new GroupLearner(context, await LocalTraining.OpenAsync(context, cancellationToken), new GroupUplink(context, upper));
        await learner.ResumeAsync(cancellationToken);
        return learner;
    }

    /// <inheritdoc/>
    public Task<RingChange> TrainAsync(CancellationToken cancellationToken) =>
        _training.TrainAsync(_values, State.Round, cancellationToken);

    /// <inheritdoc/>
    public ReadOnlySequence<byte> Snapshot() => _state is null ? default : GroupSnapshot.Write(_state, _values);

    /// <inheritdoc/>
    public async Task AdoptAsync(RingStanding standing, ReadOnlySequence<byte> snapshot, CancellationToken cancellationToken)
    {
        var (taken, of) = GroupSnapshot.Read(snapshot, _training.Layout);
        if (taken.Standing != standing)
        {
            throw new PayloadException($"the received state does not match its sender's state after {standing.Round} steps");
        }

        await SetStateAsync(taken, of, cancellationToken);
        CrashPoint.Reach("group-adopted");
    }

    /// <inheritdoc/>
    public async Task LeadAsync(long? samples, CancellationToken cancellationToken)
    {
        if (samples is null)
        {
            await LeaveAsync(cancellationToken);
            return;
        }

        if (!_uplink.IsJoined)
        {
            await _uplink.JoinAsync(samples.Value, cancellationToken);
        }

        if (await _uplink.PollAsync() is not { } request)
        {
            return;
        }

        if (_state?.Answers(request) != true)
        {
            await TakeAsync(request, cancellationToken);
        }
        else if (_state is { Part: { } part, Report: { } report })
        {
            _uplink.Send(part, _values, report);
        }
    }

    /// <inheritdoc/>
    public async Task<(string Hash, byte[] Body)> AgreeAsync(RingOutcome outcome, CancellationToken cancellationToken)
    {
        var terms = State.Terms;
        var head = new UpdateHead
        {
            Run = terms.Run,
            Base = terms.Base,
            Ticket = terms.Ticket,
            Samples = outcome.Attempt.Total,
            Loss = outcome.Loss,
            Cores = CoreTime.Sum(_scoring, outcome.Cores),
            HasReport = true,
        };
        var part = new GroupPart(head, [.. outcome.Verdicts]);
        _uplink.Traffic.Add(outcome.Traffic);
        await DoneAsync(outcome, part, cancellationToken);
        return (Standing.Base, FederatedJson.Write(part, HybridJson.Default.GroupPart));
    }

    /// <inheritdoc/>
    public async Task FollowAsync(RingOutcome outcome, string hash, ReadOnlySequence<byte> body, CancellationToken cancellationToken)
    {
        var part = FederatedJson.Read(body.ToArray(), HybridJson.Default.GroupPart);
        var terms = State.Terms;
        if (
            hash != outcome.Attempt.Hash()
            || part.Head.Run != terms.Run
            || part.Head.Base != terms.Base
            || part.Head.Ticket != terms.Ticket
            || part.Head.Samples != outcome.Attempt.Total
        )
        {
            throw new PayloadException(
                $"{outcome.Attempt.Coordinator} and {_context.Worker.Id} computed different updates in round {State.Round}"
            );
        }

        await DoneAsync(outcome, part, cancellationToken);
    }

    /// <summary>Leaves the channel above.</summary>
    public Task LeaveAsync(CancellationToken cancellationToken) =>
        _uplink.IsJoined ? _uplink.LeaveAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Copies the model that came with the aggregator's end, because the ring may read it after the uplink is closed.</summary>
    public ReadOnlySequence<byte> CopyResult() => new(_uplink.Result.ToArray());

    /// <summary>Ends this member's own loop, if it has one.</summary>
    public Task FinishLoopAsync(EndHead? end, ReadOnlySequence<byte> result, CancellationToken cancellationToken) =>
        _training.Loop?.FinishAsync(end, result, new ModelReader(UpdateCodec.Plain), cancellationToken) ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _uplink.DisposeAsync();
        _training.Dispose();
    }

    private async Task TakeAsync(ModelRequest request, CancellationToken cancellationToken)
    {
        if (await _uplink.ReadAsync(_training.Layout, cancellationToken) is not { } model)
        {
            return;
        }

        _training.Cores.Restart();

        // An aggregator that asks only for a score waits for an answer, also from a loop that has no score.
        var own = _training.Loop is { } loop ? await loop.ScoreAsync(request.Head.Run, model.Memory, cancellationToken) : null;
        _scoring = _training.Cores.Report();
        if ((own ?? (request.Head.ScoreOnly ? HeldScore.None(request.Head.Run) : null)) is { } score)
        {
            await _uplink.SendAsync(score, cancellationToken);
        }

        if (request.Head.ScoreOnly)
        {
            _uplink.Finish();
            return;
        }

        var terms = request.Head with { Against = null };
        var name = $"{request.Round}.{terms.Ticket}.{terms.Base}";
        await SetStateAsync(
            new()
            {
                Standing = new(terms.Run, Standing.Round + 1, name),
                Round = request.Round,
                Terms = terms,
            },
            model,
            cancellationToken
        );
        CrashPoint.Reach("group-model");
    }

    private Task DoneAsync(RingOutcome outcome, GroupPart part, CancellationToken cancellationToken) =>
        SetStateAsync(
            State with
            {
                Standing = Standing with { Round = outcome.Round, Base = outcome.Attempt.Hash() },
                Part = part.Head,
                Report = part.Report,
            },
            new ParameterSet(_training.Layout, outcome.Attempt.Mean.ToArray()),
            cancellationToken
        );

    // Only the group's mean is stored. A model can be fetched again from any member or from the aggregator.
    private async Task SetStateAsync(GroupMemberState next, ParameterSet of, CancellationToken cancellationToken)
    {
        if (next.Part is not null)
        {
            next = next with
            {
                Blob = await _context
                    .State.BlobsOf(_context.Worker.Id)
                    .PutAsync(ModelWriter.Encode(UpdateCodec.Plain, of), cancellationToken),
            };
            CrashPoint.Reach("group-stored");
            await _context.State.CommitAsync(
                [
                    new StateChange(
                        GroupMemberState.Collection,
                        _context.Worker.Id.Value,
                        FederatedJson.Write(next, HybridJson.Default.GroupMemberState)
                    ),
                ],
                cancellationToken
            );
            await BlobSweep.RunAsync(_context.State, _context.Worker.Id, cancellationToken);
        }

        _state = next;
        _values = of;
    }

    private async Task ResumeAsync(CancellationToken cancellationToken)
    {
        if (await _context.State.ReadAsync(GroupMemberState.Collection, _context.Worker.Id.Value, cancellationToken) is not { } json)
        {
            return;
        }

        var kept = FederatedJson.Read(json, HybridJson.Default.GroupMemberState);
        using var content = kept.Blob is { } blob
            ? await _context.State.BlobsOf(_context.Worker.Id).OpenAsync(blob, cancellationToken)
            : null;
        if (content is not null)
        {
            UpdateCodec.Plain.Decode(content.Bytes, _training.Layout, _values.Values);
            _state = kept;
            _context.Observer.Say(_context.Worker.Id, $"resuming after its group's part in round {kept.Round}");
        }
    }
}
