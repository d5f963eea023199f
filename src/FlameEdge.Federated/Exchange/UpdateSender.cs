using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Polly;

namespace FlameEdge.Federated.Exchange;

/// <summary>Sends a stored update to the aggregator, and repeats it until the aggregator's transport has it or the round is over.</summary>
/// <param name="traffic">The bytes of the workers below, which are sent with each report; null if there are no such workers.</param>
internal sealed class UpdateSender(RoleContext context, IChannel channel, TrafficLedger? traffic = null)
{
    private readonly ResiliencePipeline _retry = ChannelRetry.On(context.Time);
    private TrafficReport? _unconfirmed;

    /// <summary>
    /// Returns true when the update is delivered, which happens only after <paramref name="kept"/> completes. Returns false if
    /// <paramref name="superseded"/> is cancelled first.
    /// </summary>
    /// <exception cref="ChannelException">The update is too large for the aggregator.</exception>
    public async Task<bool> SendAsync(
        WorkerId to,
        int round,
        UpdateHead head,
        ReadOnlySequence<byte> body,
        List<WorkerVerdict>? report,
        Task kept,
        CancellationToken superseded,
        CancellationToken cancellationToken
    )
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(superseded, cancellationToken);
        try
        {
            await _retry.ExecuteAsync(SendOnceAsync, both.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }

        async ValueTask SendOnceAsync(CancellationToken token)
        {
            if (report is not null)
            {
                await Task.WhenAll(channel.SendAsync(to, Report(round, report), token), SendTrafficAsync(to, round, token));
            }

            await channel.SendAsync(to, Update(round, head, body, kept), token);
        }
    }

    /// <summary>Requests the whole model. If the request is lost, this worker misses the round and tries again in the next one.</summary>
    public async Task AskAsync(WorkerId to, int round, CancellationToken superseded, CancellationToken cancellationToken)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(superseded, cancellationToken);
        try
        {
            await SendAsync(to, new Message { Kind = MessageKind.Want, Round = round }, both.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The worker that was to answer has sent something newer.
        }
    }

    /// <summary>Sends a message once. A worker that is offline misses it.</summary>
    public async Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        try
        {
            await channel.SendAsync(to, message, cancellationToken);
        }
        catch (ChannelException)
        {
            // The receiver is offline.
        }
    }

    // A report that may have arrived is repeated unchanged, so that the receiver recognizes it.
    private async Task SendTrafficAsync(WorkerId to, int round, CancellationToken cancellationToken)
    {
        if (_unconfirmed is not null)
        {
            await DeliverAsync(_unconfirmed);
        }

        if (traffic?.Take() is [_, ..] bytes)
        {
            await DeliverAsync(new(Guid.NewGuid().ToString("n"), bytes));
        }

        async Task DeliverAsync(TrafficReport report)
        {
            _unconfirmed = report;
            var body = new ReadOnlySequence<byte>(FederatedJson.Write(report, FederatedJson.Default.TrafficReport));
            await channel.SendAsync(
                to,
                new Message
                {
                    Kind = MessageKind.Traffic,
                    Round = round,
                    Body = body,
                },
                cancellationToken
            );
            _unconfirmed = null;
        }
    }

    private static Message Update(int round, UpdateHead head, ReadOnlySequence<byte> body, Task kept) =>
        new()
        {
            Kind = MessageKind.Update,
            Round = round,
            Head = FederatedJson.Write(head, FederatedJson.Default.UpdateHead),
            Body = body,
            Until = kept,
        };

    private static Message Report(int round, List<WorkerVerdict> report) =>
        new()
        {
            Kind = MessageKind.Report,
            Round = round,
            Body = new ReadOnlySequence<byte>(FederatedJson.Write(report, FederatedJson.Default.ListWorkerVerdict)),
        };
}
