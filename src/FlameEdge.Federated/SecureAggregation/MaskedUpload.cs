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
/// A client's part in secure aggregation. It exchanges keys and shares during training, then sends the masked update. Secrets are never
/// stored, so a client that is killed drops out of its round.
/// </summary>
internal sealed partial class MaskedUpload : TrainerPart
{
    private readonly Channel<(WorkerId From, int Round, SecureMessage Message)> _arrivals = Queues.DropOldest<(
        WorkerId From,
        int Round,
        SecureMessage Message
    )>(16, "secure aggregation");

    private readonly Lock _gate = new();
    private readonly Signal _changed = new();
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly SecureAggregationSpec _spec;
    private readonly ParameterLayout _layout;
    private readonly ResiliencePipeline _retry;
    private readonly TaskGroup _pump;
    private SecureSession? _session;

    private MaskedUpload(RoleContext context, IChannel channel, SecureAggregationSpec spec, ParameterLayout layout)
    {
        _context = context;
        _channel = channel;
        _spec = spec;
        _layout = layout;
        _retry = ChannelRetry.On(context.Time);
        _pump = new TaskGroup(BackgroundLog.Of(context, "a step of secure aggregation"));
        _pump.StartAndRestart(ChannelRetry.Pause, context.Time, PumpAsync);
    }

    /// <summary>Creates the part; null if the job has no secure aggregation.</summary>
    public static MaskedUpload? For(LocalModel local, IChannel channel) =>
        local.Context.Job.SecureAggregation is { } spec ? new(local.Context, channel, spec, local.Update) : null;

    /// <summary>Queues the aggregator's protocol messages.</summary>
    public override void OnMessage(MessageArrived message)
    {
        if (message.Message.Kind == MessageKind.Secure)
        {
            _arrivals.Writer.TryWrite((message.Worker, message.Message.Round, SecureMessage.Of(message.Message)));
        }
    }

    /// <summary>Waits until the round's members are known, then masks the update and sends it.</summary>
    public override async Task<bool> SendAsync(LocalRound round, Func<Task<bool>> next, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        using var deadline = new Deadline(_context.LongestSilence.Bounded(), _context.Time, either.Token);
        try
        {
            var values = new float[_layout.Length];
            UpdateCodec.Plain.Decode(round.Body, _layout, values);
            TensorPrimitives.Multiply(values, (float)round.Head.Samples, values);

            // An aggregator that comes back begins a new attempt, so each send masks again.
            await _retry.ExecuteAsync(token => SendMaskedAsync(round, values, token), deadline.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
        catch (Exception error) when (error is ArgumentException or PayloadException)
        {
            LogDropped(_context.Logger, _context.Worker.Id, round.Number, error.Message);
            return false;
        }
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await _pump.DisposeAsync();
        _session?.Dispose();
        await base.DisposeAsync();
    }

    private async ValueTask SendMaskedAsync(LocalRound round, float[] values, CancellationToken cancellationToken)
    {
        var (attempt, masked) = await MaskAsync(round, values, cancellationToken);
        CrashPoint.Reach("secure-masked");
        var head = FederatedJson.Write(round.Head with { Attempt = attempt, Loss = null }, FederatedJson.Default.UpdateHead);
        var message = new Message
        {
            Kind = MessageKind.Update,
            Round = round.Number,
            Head = head,
            Body = masked,
        };
        await _channel.SendAsync(round.Receiver, message, cancellationToken);
    }

    // Waits until the partners of the round are known.
    private async Task<(string Attempt, ReadOnlySequence<byte> Masked)> MaskAsync(
        LocalRound round,
        float[] values,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var change = _changed.Next;
            if (Masked(round.Head.Run, round.Number, values) is { } masked)
            {
                return masked;
            }

            await change.WaitAsync(cancellationToken);
        }
    }

    private (string Attempt, ReadOnlySequence<byte> Masked)? Masked(string run, int round, float[] values)
    {
        lock (_gate)
        {
            return _session is { IsReady: true } open && open.Run == run && open.Round == round ? (open.Attempt, open.Mask(values)) : null;
        }
    }

    private async Task PumpAsync(CancellationToken stopping)
    {
        await foreach (var (from, round, message) in _arrivals.Reader.ReadAllAsync(stopping))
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
                LogDropped(_context.Logger, _context.Worker.Id, round, error.Message);
            }
        }
    }

    private SecureMessage? Answer(int round, SecureMessage message)
    {
        lock (_gate)
        {
            if (message.Step == SecureMessage.Begin && message.Attempt != _session?.Attempt)
            {
                _session?.Dispose();
                _session = null;
                _session = new SecureSession(message, round, _context.Worker.Id, _spec);
            }

            // A message of an earlier attempt gets no answer.
            var answer = message.Attempt == _session?.Attempt ? _session.Answer(message) : null;
            _changed.Send();
            return answer;
        }
    }

    private async Task SendOnceAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        try
        {
            await _channel.SendAsync(to, message, cancellationToken);
        }
        catch (ChannelException)
        {
            // The aggregator is offline. It begins a new attempt when it is back.
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} takes no part in the secure sum of round {Round}: {Reason}")]
    private static partial void LogDropped(ILogger logger, WorkerId worker, int round, string reason);
}
