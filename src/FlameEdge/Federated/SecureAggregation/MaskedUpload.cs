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
    private readonly CancellationTokenSource stopping = new();
    private readonly RoleContext context;
    private readonly IChannel channel;
    private readonly SecureAggregationSpec spec;
    private readonly ParameterLayout layout;
    private readonly Task pump;
    private TaskCompletionSource changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private SecureSession? session;

    private MaskedUpload(RoleContext context, IChannel channel, SecureAggregationSpec spec, ParameterLayout layout)
    {
        (this.context, this.channel, this.spec, this.layout) = (context, channel, spec, layout);
        pump = Task.Run(PumpAsync);
    }

    /// <summary>The part of a job with secure aggregation; null in another.</summary>
    public static MaskedUpload? For(LocalModel local, IChannel channel) =>
        local.Context.Job.SecureAggregation is { } spec ? new(local.Context, channel, spec, local.Step.Travel) : null;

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
        using var bound = new CancellationTokenSource(((context.Job.Rounds.Deadline * 2) + context.Job.Rounds.Patience).Bounded(), context.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken, bound.Token);
        try
        {
            var values = new float[layout.Length];
            UpdateCodec.Plain.Decode(round.Body, layout, values);
            TensorPrimitives.Multiply(values, (float)round.Head.Samples, values);
            while (true)
            {
                var change = Changed();
                if (Masked(round.Head.Run, round.Number, values) is not var (attempt, masked))
                {
                    await change.WaitAsync(either.Token);
                    continue;
                }

                CrashPoint.Reach("secure-masked");
                var head = round.Head with { Attempt = attempt, Loss = null };
                var message = new Message { Kind = MessageKind.Update, Round = round.Number, Head = FederatedJson.Write(head, FederatedJson.Default.UpdateHead), Body = masked };
                if (await TrySendAsync(round.Receiver, message, either.Token))
                {
                    return true;
                }

                await Task.Delay(TimeSpan.FromMilliseconds(500), context.Time, either.Token);
            }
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
        await stopping.CancelAsync();
        await pump;
        session?.Dispose();
        stopping.Dispose();
        await base.DisposeAsync();
    }

    private Task Changed()
    {
        lock (gate)
        {
            return changed.Task;
        }
    }

    private (string Attempt, ReadOnlySequence<byte> Masked)? Masked(string run, int round, float[] values)
    {
        lock (gate)
        {
            return session is { Ready.IsCompleted: true } open && open.Run == run && open.Round == round ? (open.Attempt, open.Mask(values)) : null;
        }
    }

    private async Task PumpAsync()
    {
        try
        {
            await foreach (var (from, round, message) in arrivals.Reader.ReadAllAsync(stopping.Token))
            {
                try
                {
                    if (Answer(round, message) is { } answer)
                    {
                        await TrySendAsync(from, answer.In(round), stopping.Token);
                        CrashPoint.Reach($"secure-{answer.Step}-sent");
                    }
                }
                catch (PayloadException error)
                {
                    LogDropped(context.Logger, context.Worker.Id, round, error.Message);
                }
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The worker is done.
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
            changed.TrySetResult();
            changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
            return answer;
        }
    }

    private async Task<bool> TrySendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        try
        {
            await channel.SendAsync(to, message, cancellationToken);
            return true;
        }
        catch (ChannelException)
        {
            // The aggregator is away: it begins anew when it is back.
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} takes no part in the secure sum of round {Round}: {Reason}")]
    private static partial void LogDropped(ILogger logger, WorkerId worker, int round, string reason);
}
