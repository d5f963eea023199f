using System.Buffers;
using System.Numerics.Tensors;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Polly;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>
/// A client's side of secure aggregation beside its training: keys and shares go to and fro while it learns, then its update leaves it masked. Secrets are never written down: a client that is
/// killed has dropped out of its round.
/// </summary>
internal sealed partial class MaskedUpload : TrainerPart
{
    private readonly Channel<(WorkerId From, int Round, SecureMessage Message)> arrivals =
        Queues.DropOldest<(WorkerId From, int Round, SecureMessage Message)>(16, "secure aggregation");

    private readonly Lock gate = new();
    private readonly Signal changed = new();
    private readonly RoleContext context;
    private readonly IChannel channel;
    private readonly SecureAggregationSpec spec;
    private readonly ParameterLayout layout;
    private readonly ResiliencePipeline retry;
    private readonly TaskGroup pump;
    private SecureSession? session;

    private MaskedUpload(RoleContext context, IChannel channel, SecureAggregationSpec spec, ParameterLayout layout)
    {
        this.context = context;
this.channel = channel;
this.spec = spec;
this.layout = layout;
        retry = ChannelRetry.On(context.Time);
        pump = new TaskGroup(BackgroundLog.Of(context, "a step of secure aggregation"));
        pump.StartAndRestart(ChannelRetry.Pause, context.Time, PumpAsync);
    }

    /// <summary>The part of a job with secure aggregation; null in another.</summary>
    public static MaskedUpload? For(LocalModel local, IChannel channel) =>
        local.Context.Job.SecureAggregation is { } spec ? new(local.Context, channel, spec, local.Update) : null;

    /// <summary>Takes the aggregator's steps.</summary>
    public override void Hear(MessageArrived message)
    {
        if (message.Message.Kind == MessageKind.Secure)
        {
            arrivals.Writer.TryWrite((message.Worker, message.Message.Round, SecureMessage.Of(message.Message)));
        }
    }

    /// <summary>Masks the update as soon as its round's members are known, and sends it so.</summary>
    public override async Task<bool> SendAsync(LocalRound round, Func<Task<bool>> next, CancellationToken cancellationToken)
    {
        var rounds = context.Job.Rounds;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        using var deadline = new Deadline(((rounds.Deadline * 2) + rounds.Patience).Bounded(), context.Time, either.Token);
        try
        {
            var values = new float[layout.Length];
            UpdateCodec.Plain.Decode(round.Body, layout, values);
            TensorPrimitives.Multiply(values, (float)round.Head.Samples, values);

            // An aggregator that comes back begins a new attempt, so each send masks again.
            await retry.ExecuteAsync(token => SendMaskedAsync(round, values, token), deadline.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
        catch (Exception error) when (error is ArgumentException or PayloadException)
        {
            LogDropped(context.Logger, context.Worker.Id, round.Number, error.Message);
            return false;
        }
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await pump.DisposeAsync();
        session?.Dispose();
        await base.DisposeAsync();
    }

    private async ValueTask SendMaskedAsync(LocalRound round, float[] values, CancellationToken cancellationToken)
    {
        var (attempt, masked) = await MaskAsync(round, values, cancellationToken);
        CrashPoint.Reach("secure-masked");
        var head = FederatedJson.Write(round.Head with { Attempt = attempt, Loss = null }, FederatedJson.Default.UpdateHead);
        var message = new Message { Kind = MessageKind.Update, Round = round.Number, Head = head, Body = masked };
        await channel.SendAsync(round.Receiver, message, cancellationToken);
    }

    // Waits until the partners of the round are known.
    private async Task<(string Attempt, ReadOnlySequence<byte> Masked)> MaskAsync(
        LocalRound round, float[] values, CancellationToken cancellationToken)
    {
        while (true)
        {
            var change = changed.Next;
            if (Masked(round.Head.Run, round.Number, values) is { } masked)
            {
                return masked;
            }

            await change.WaitAsync(cancellationToken);
        }
    }

    private (string Attempt, ReadOnlySequence<byte> Masked)? Masked(string run, int round, float[] values)
    {
        lock (gate)
        {
            return session is { IsReady: true } open && open.Run == run && open.Round == round ? (open.Attempt, open.Mask(values)) : null;
        }
    }

    private async Task PumpAsync(CancellationToken stopping)
    {
        await foreach (var (from, round, message) in arrivals.Reader.ReadAllAsync(stopping))
        {
            try
            {
                if (Answer(round, message) is { } answer)
                {
                    await SendOnceAsync(from, answer.In(round), stopping);
                    CrashPoint.Reach($"secure-{answer.Step}-sent");
                }
            }
            catch (PayloadException error)
            {
                LogDropped(context.Logger, context.Worker.Id, round, error.Message);
            }
        }
    }

    private SecureMessage? Answer(int round, SecureMessage message)
    {
        lock (gate)
        {
            if (message.Step == SecureMessage.Begin && message.Attempt != session?.Attempt)
            {
                session?.Dispose();
                session = null;
                session = new SecureSession(message, round, context.Worker.Id, spec);
            }

            // What belongs to an earlier attempt has nothing to answer any more.
            var answer = message.Attempt == session?.Attempt ? session.Answer(message) : null;
            changed.Send();
            return answer;
        }
    }

    private async Task SendOnceAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        try
        {
            await channel.SendAsync(to, message, cancellationToken);
        }
        catch (ChannelException)
        {
            // The aggregator is offline. It begins a new attempt when it is back.
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} takes no part in the secure sum of round {Round}: {Reason}")]
    private static partial void LogDropped(ILogger logger, WorkerId worker, int round, string reason);
}
