using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Polly;

namespace FlameEdge.Federated.Exchange;

/// <summary>The way up of an update: out of the outbox, repeated until the aggregator's transport holds it or the round is over.</summary>
internal sealed class UpdateSender(RoleContext context, IChannel channel)
{
    private readonly ResiliencePipeline _retry = ChannelRetry.On(context.Time);

    /// <summary>True when the update was handed over, which it is only once it is <paramref name="kept"/>; false when <paramref name="superseded"/> came first.</summary>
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
                await channel.SendAsync(to, Report(round, report), token);
            }

            await channel.SendAsync(to, Update(round, head, body, kept), token);
        }
    }

    /// <summary>Asks for the whole model. A request that does not arrive costs this worker the round: the next one brings another chance.</summary>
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

    /// <summary>Sends once what may be lost: a worker that is away misses it.</summary>
    public async Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        try
        {
            await channel.SendAsync(to, message, cancellationToken);
        }
        catch (ChannelException)
        {
            // It is away.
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
