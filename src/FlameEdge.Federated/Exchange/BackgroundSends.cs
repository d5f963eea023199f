using System.Runtime.ExceptionServices;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Polly;

namespace FlameEdge.Federated.Exchange;

/// <summary>Sends that continue while a round collects, and end with it. A failed send is repeated while it is still wanted.</summary>
/// <remarks>A message that is too large for its receiver is not repeated. <c>refused</c> gets that error, on any thread.</remarks>
internal sealed partial class BackgroundSends : IAsyncDisposable
{
    private readonly IChannel _channel;
    private readonly ILogger _logger;
    private readonly ResiliencePipeline _retry;
    private readonly TaskGroup _sends;
    private Exception? _failure;

    public BackgroundSends(IChannel channel, TimeProvider time, ILogger logger, CancellationToken cancellationToken)
    {
        _channel = channel;
        _logger = logger;
        _retry = ChannelRetry.On(time);
        _sends = new TaskGroup(Fail, cancellationToken);
    }

    /// <summary>Sends to one worker until it has the message or <paramref name="isWanted"/>, called on any thread, is false.</summary>
    public void Send(WorkerId to, Func<Message> message, Func<bool> isWanted, Action<ChannelException>? refused = null) =>
        _ = Start(to, message, isWanted, refused);

    /// <summary>Like <see cref="Send"/>. The task completes when the sending has ended, for any reason.</summary>
    public Task Start(WorkerId to, Func<Message> message, Func<bool> isWanted, Action<ChannelException>? refused = null) =>
        _sends.Start(stopping => _retry.ExecuteAsync(token => SendOnceAsync(to, message, isWanted, refused, token), stopping).AsTask());

    /// <summary>Like <see cref="Send"/>, for the verdict on an update.</summary>
    public void SendVerdict(WorkerId to, int round, VerdictHead verdict, Func<bool> isWanted)
    {
        var head = FederatedJson.Write(verdict, FederatedJson.Default.VerdictHead);
        Send(
            to,
            () =>
                new Message
                {
                    Kind = MessageKind.Verdict,
                    Round = round,
                    Head = head,
                },
            isWanted
        );
    }

    /// <summary>Broadcasts a message once. The channel itself delivers it to workers that lag behind.</summary>
    public void Broadcast(Message message, int quorum, Action<ChannelException>? refused = null) =>
        _sends.Add(async stopping =>
        {
            try
            {
                await _channel.BroadcastAsync(message, quorum, stopping);
            }
            catch (ChannelException error)
            {
                LogRepeated(_logger, new WorkerId("everyone"), error.Message);
                if (error.IsLasting)
                {
                    refused?.Invoke(error);
                }
            }
        });

    /// <summary>Cancels the remaining sends and waits for them. Throws the first failure that was not a channel's.</summary>
    public async ValueTask DisposeAsync()
    {
        await _sends.DisposeAsync();
        if (Interlocked.Exchange(ref _failure, null) is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    private async ValueTask SendOnceAsync(
        WorkerId to,
        Func<Message> message,
        Func<bool> isWanted,
        Action<ChannelException>? refused,
        CancellationToken cancellationToken
    )
    {
        if (!isWanted())
        {
            return;
        }

        try
        {
            await _channel.SendAsync(to, message(), cancellationToken);
        }
        catch (ChannelException error) when (error.IsLasting)
        {
            LogRepeated(_logger, to, error.Message);
            refused?.Invoke(error);
        }
        catch (ChannelException error)
        {
            // A send that is no longer wanted is not logged. Otherwise an offline worker would cause a log line for every round.
            if (isWanted())
            {
                LogRepeated(_logger, to, error.Message);
                throw;
            }
        }
    }

    // Logged at once, because some owners are disposed only when the job ends.
    private void Fail(Exception error)
    {
        if (Interlocked.CompareExchange(ref _failure, error, null) is null)
        {
            LogFailed(_logger, _channel.Endpoint.Self, error.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "sending to {Worker} failed: {Cause}")]
    private static partial void LogRepeated(ILogger logger, WorkerId worker, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} could not send a message: {Cause}")]
    private static partial void LogFailed(ILogger logger, WorkerId worker, string cause);
}
