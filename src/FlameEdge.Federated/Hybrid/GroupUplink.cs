using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Hybrid;

/// <summary>
/// A group leader's connection to the aggregator. A member joins this channel only while it leads. Call it from one task only.
/// </summary>
internal sealed partial class GroupUplink : IAsyncDisposable
{
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly ModelFeed _feed;
    private readonly ModelReader _reader;
    private readonly UpdateWriter _writer;
    private readonly UpdateSender _sender;
    private readonly PendingWork<ModelRequest?> _asking;
    private readonly PendingWork<bool> _sending;
    private ModelRequest? _request;
    private Task? _superseded;

    public GroupUplink(RoleContext context, IChannel channel)
    {
        _context = context;
        _channel = channel;
        _feed = new ModelFeed(channel, context.Time, (_, round, verdict) =>
            LogVerdict(context.Logger, context.Worker.Id.Value, round, verdict.Answer, verdict.Reason ?? string.Empty)
        );
        _reader = new ModelReader(context.DownCodecOf(channel));
        _writer = new UpdateWriter(context.UpCodecOf(channel), context.State, context.Worker.Id);
        Traffic = new TrafficLedger(context);
        _sender = new UpdateSender(context, channel, Traffic);
        _asking = new(BackgroundLog.Of(context, "waiting for its group's model"));
        _sending = new(BackgroundLog.Of(context, "sending its group's update"));
    }

    /// <summary>The bytes of the group's members, which are sent with the next update.</summary>
    public TrafficLedger Traffic { get; }

    /// <summary>True while this member has joined the channel.</summary>
    public bool IsJoined { get; private set; }

    /// <summary>How the job ended; null while it has not.</summary>
    public EndHead? End => _feed.End;

    /// <inheritdoc cref="ModelFeed.Result"/>
    public ReadOnlySequence<byte> Result => _feed.Result;

    /// <summary>Completes when <see cref="PollAsync"/> has something new.</summary>
    public Task? News => _sending.Completion ?? _asking.Completion ?? _superseded;

    private RoundSpec Rounds => _context.Job.Rounds;

    /// <summary>Joins the aggregator's channel and announces the group's samples.</summary>
    public async Task JoinAsync(long samples, CancellationToken cancellationToken)
    {
        // Requests from before this member became leader may be outdated.
        _feed.Forget();
        IsJoined = true;
        await _channel.JoinAsync(new PeerCard(samples), cancellationToken);
        Ask();
        _context.Observer.Say(_context.Worker.Id, "leads its group");
    }

    /// <summary>Leaves the channel, because another member leads or the job is over.</summary>
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        IsJoined = false;
        await StopAsync();
        await Farewell.SendAsync(
            Farewell.Short,
            _context.Time,
            _channel.LeaveAsync,
            cause => _context.Observer.Say(_context.Worker.Id, $"could not notify the aggregator that it leaves: {cause}"),
            cancellationToken
        );
    }

    /// <summary>The current request for the group; null if there is none, or while its update is being sent.</summary>
    /// <exception cref="JobFailedException">The aggregator is offline or silent for too long.</exception>
    public async Task<ModelRequest?> PollAsync()
    {
        if (_sending.IsCompleted)
        {
            if (!await _sending.TakeAsync())
            {
                // A piece of the update may still be in transit.
                _writer.Abandon();
            }

            Ask();
        }

        if (_sending.Completion is null && _request is not null && _feed.Superseded.IsCancellationRequested)
        {
            Ask();
        }

        if (_asking.IsCompleted)
        {
            _request = await _asking.TakeAsync();
            _superseded = _request is null ? null : Task.Delay(Timeout.InfiniteTimeSpan, _context.Time, _feed.Superseded);
        }

        return _sending.Completion is null ? _request : null;
    }

    /// <summary>
    /// Decodes the requested model. Null if it is unreadable, or a change of a model that this member lacks; it will then be sent again.
    /// </summary>
    public async Task<ParameterSet?> ReadAsync(ParameterLayout layout, CancellationToken cancellationToken)
    {
        var asked = _request!; // PollAsync has returned this request, so it is not null.
        try
        {
            if (_reader.TryRead(asked.Head, asked.Arrived.Message.Body, layout) is { } model)
            {
                // The reader reuses this memory for the next model.
                return model.Clone();
            }

            _feed.Finish(asked);
            await _sender.AskAsync(asked.From, asked.Round, _feed.Superseded, cancellationToken);
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            LogUnreadable(_context.Logger, _context.Worker.Id.Value, asked.Round, error.Message);
        }

        Ask();
        return null;
    }

    /// <summary>Sends the leader's score of the requested model.</summary>
    public Task SendAsync(HeldScore score, CancellationToken cancellationToken) =>
        _request is { } asked ? _sender.SendAsync(asked.From, score.ToMessage(asked.Round), cancellationToken) : Task.CompletedTask;

    /// <summary>Ends a request that needs no update, and waits for the next one.</summary>
    public void Finish() => Ask();

    /// <summary>Sends the group's update until it has arrived or is no longer wanted. The codec's error stays with this leader.</summary>
    public void Send(UpdateHead head, ParameterSet mean, List<WorkerVerdict> report)
    {
        var asked = _request!; // The update answers this request, so it is not null.
        _sending.Start(SendAsync);

        async Task<bool> SendAsync(CancellationToken cancellationToken)
        {
            // The codec overwrites its input with the error, so pass a copy.
            var (entry, body) = await _writer.KeepAsync(asked.Round, head, mean.Clone(), report, cancellationToken);
            CrashPoint.Reach("group-kept");
            var isSent = await _sender.SendAsync(
                asked.From,
                asked.Round,
                entry.Head,
                body,
                entry.Report,
                Task.CompletedTask,
                _feed.Superseded,
                cancellationToken
            );
            CrashPoint.Reach("group-sent");
            return isSent;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _feed.DisposeAsync();
    }

    private void Ask()
    {
        _request = null;
        _superseded = null;
        _asking.Start(token => _feed.NextAsync(Rounds.Patience, _context.LongestSilence, token));
    }

    private async Task StopAsync()
    {
        await _asking.StopAsync();
        if (_sending.Completion is not null)
        {
            await _sending.StopAsync();
            _writer.Abandon();
        }

        _request = null;
        _superseded = null;
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Worker}: its group's part in round {Round} was answered '{Answer}' {Reason}")]
    private static partial void LogVerdict(ILogger logger, string worker, int round, string answer, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} cannot read the model of round {Round}: {Cause}")]
    private static partial void LogUnreadable(ILogger logger, string worker, int round, string cause);
}
