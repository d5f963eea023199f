using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// The loop of one member of a group that sums changes around a ring. The online member with the lowest name coordinates. It brings all
/// members to the same state, begins a sum of those that are ready, and commits it when all report the same result. If a member dies during
/// a sum, the others begin another with their own changes, so nothing counts twice.
/// </summary>
/// <remarks>
/// A few members may commit a sum and then die. When they return, the most advanced state wins. In a tie, the state that most members have
/// wins.
/// </remarks>
internal sealed class RingCircle : IAsyncDisposable
{
    private static readonly TimeSpan s_shortestWait = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_overdueWait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(5);
    private readonly RoleContext _context;
    private readonly IRingWork _work;
    private readonly RingLink _link;
    private readonly RingRound _round;
    private readonly RingTraining _training;
    private readonly RingReports _reports;
    private readonly RingGathering _gathering;
    private readonly RingHandover _handover;
    private readonly RingSum _sum;
    private readonly RingCoordinator _coordinator;
    private readonly RingReceiver _receiver;
    private EndHead? _ownEnd;

    public RingCircle(RoleContext context, IChannel channel, IRingWork work, CancellationToken cancellationToken)
    {
        _context = context;
        _work = work;
        _link = new(context, channel, work, cancellationToken);
        _round = new(context, _link, Led);
        _training = new(context, work);
        _reports = new(context.Time, _link, work);
        _gathering = new(context.Time, _link, work, _round);
        _handover = new(context.Time, _link, work, _reports.Table, _round);
        _sum = new(_link, work, _round);
        _coordinator = new(context, _link, work, _reports.Table, _round, _handover, _sum);
        var follower = new RingFollower(_link, work, _round, _reports, _training, _handover, _sum);
        _receiver = new(context.Logger, _link, work, _round, _reports, _gathering, _handover, _sum, _coordinator, follower);
    }

    /// <summary>How the group ended; null while it has not.</summary>
    public EndHead? End => _ownEnd ?? _receiver.End;

    /// <inheritdoc cref="RingReceiver.Result"/>
    public ReadOnlySequence<byte> Result => _receiver.Result;

    /// <summary>True if this member has the lowest name of those online.</summary>
    public bool IsCoordinator => _link.IsCoordinator;

    // Null in a ring without an aggregator above it.
    private ILedWork? Led => _work as ILedWork;

    private TimeSpan LongestSilence => _context.LongestSilence + _context.Job.Rounds.Patience;

    /// <summary>Joins the ring.</summary>
    public Task JoinAsync(long samples, CancellationToken cancellationToken) => _gathering.JoinAsync(samples, cancellationToken);

    /// <summary>Runs until this member's state changes or the group has ended.</summary>
    /// <exception cref="JobFailedException">Too few members joined, or the coordinator is silent.</exception>
    public async Task MoveAsync(CancellationToken cancellationToken)
    {
        await OpenRoundAsync();
        var before = _work.Standing;
        if (_work.CanTrain)
        {
            _training.Start();
        }

        while (_work.Standing == before && End is null && Led?.End is null)
        {
            RequireProgress();
            Report();
            await CoordinateAsync(cancellationToken);
            if (_work.Standing != before || Led?.End is not null)
            {
                break;
            }

            await WaitAsync(cancellationToken);
        }
    }

    /// <summary>Waits until all members have this member's state, or the coordinator ends the job. Then leaves the ring.</summary>
    /// <param name="reportEnd">Reports the job's end; only the coordinator calls it.</param>
    public async Task FinishAsync(Func<EndHead> reportEnd, CancellationToken cancellationToken)
    {
        await OpenRoundAsync();
        EndHead? own = null;
        while (End is null && own is null)
        {
            Report();
            if (IsCoordinator)
            {
                own = reportEnd();
                await WaitForOthersAsync(cancellationToken);
                if (!IsCoordinator)
                {
                    own = null;
                }
            }
            else if (_round.Age > LongestSilence)
            {
                return;
            }
            else
            {
                await WaitAsync(cancellationToken);
            }
        }

        await LeaveAsync(own, default, cancellationToken);
    }

    /// <summary>Leaves the ring. If <paramref name="own"/> is not null, it is sent to all members as the job's end.</summary>
    /// <param name="result">The model that goes with that end; empty for none.</param>
    public Task LeaveAsync(EndHead? own, ReadOnlySequence<byte> result, CancellationToken cancellationToken)
    {
        _ownEnd = own ?? _ownEnd;
        return _link.LeaveAsync(own, result, cancellationToken);
    }

    /// <inheritdoc cref="RingTraining.StopAsync"/>
    public Task StopTrainingAsync() => _training.StopAsync();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _training.StopAsync();
        await _link.DisposeAsync();
        _sum.Dispose();
    }

    // The other members' reports are kept from round to round.
    private async Task OpenRoundAsync()
    {
        await _training.ResetAsync();
        _sum.Abandon();
        _coordinator.Open();
        _handover.Open();
        _round.Open();
        _reports.ResetSilence();
        _reports.Place(null, null);
    }

    private void RequireProgress()
    {
        if (IsCoordinator && Led?.IsLed != true)
        {
            _coordinator.RequireQuorumInTime();
        }

        if (!IsCoordinator && _reports.Silence > LongestSilence)
        {
            throw new JobFailedException(
                $"{_link.Self} received nothing from {_link.Coordinator}, which coordinates its ring, "
                    + $"for {LongestSilence.TotalSeconds:0} s, although that worker is online"
            )
            {
                IsTimeout = true,
            };
        }
    }

    private void Report()
    {
        // A new coordinator does not continue the sum of the former one.
        if (_reports.IsCallDue && _sum.Own is null)
        {
            _sum.Abandon();
        }

        _reports.ReportIfDue();
    }

    private async Task CoordinateAsync(CancellationToken cancellationToken)
    {
        _gathering.Review();
        if (!await TryLeadAsync(cancellationToken) && IsCoordinator)
        {
            await _coordinator.StepAsync(_training.Change, _gathering.IsComplete, cancellationToken);
        }
    }

    // True if this member leads its group and has received a new model from above.
    private async Task<bool> TryLeadAsync(CancellationToken cancellationToken)
    {
        if (Led is not { } led)
        {
            return false;
        }

        var before = led.Standing;
        await led.LeadAsync(_gathering.IsLeader ? _gathering.GroupSamples : null, cancellationToken);
        if (led.Standing == before)
        {
            return false;
        }

        _handover.BeginPassing();
        return true;
    }

    // Members that lag or restart get a short time to reach the final state.
    private async Task WaitForOthersAsync(CancellationToken cancellationToken)
    {
        var since = _context.Time.GetTimestamp();
        while (IsCoordinator && End is null && _context.Time.GetElapsedTime(since) < Farewell.Long)
        {
            Report();
            await CoordinateAsync(cancellationToken);
            if (_link.Others.TrueForAll(member => _reports.Table[member] is { IsReported: true } place && place.Standing == _work.Standing))
            {
                return;
            }

            await WaitAsync(cancellationToken);
        }
    }

    // Waits for an event, the end of training, news from the aggregator or the next deadline. It handles only events and the end of
    // training.
    private async Task WaitAsync(CancellationToken cancellationToken)
    {
        Task?[] events = [_link.Inbox.Arrival, _training.Completion, Led?.News];
        await Signal.AnyAsync(LongestWait(), _context.Time, cancellationToken, [.. events.OfType<Task>()]);
        cancellationToken.ThrowIfCancellationRequested();
        if (_training.Completion is { IsCompleted: true })
        {
            var refusal = await _training.FinishAsync();
            _reports.Place(_training.Change, refusal);
            CrashPoint.Reach("ring-trained");
        }

        if (_link.Inbox.HasNext)
        {
            await _receiver.TakeAsync(await _link.Inbox.NextAsync(null, cancellationToken), cancellationToken);
        }
    }

    private TimeSpan LongestWait()
    {
        var wait =
            _sum.Own is not null ? _coordinator.TimeLeft
            : _round.Age < _round.Deadline ? _round.Deadline - _round.Age
            : s_overdueWait;
        return TimeSpan.FromTicks(Math.Clamp(wait.Ticks, s_shortestWait.Ticks, s_longestWait.Ticks));
    }
}
