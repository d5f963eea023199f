using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Polly;
using Polly.Retry;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Connects a client, and connects it again whenever the connection is lost.</summary>
/// <param name="options">The broker and the timeouts.</param>
/// <param name="name">Detects other clients with the agent's name.</param>
/// <param name="connector">Makes the connections.</param>
/// <param name="current">The connection in use.</param>
/// <param name="refusedTopics">Cleared after a loss, because the rights may have changed.</param>
/// <param name="tasks">Runs the reconnect loop. Stopping the group closes the connection permanently.</param>
internal sealed partial class ConnectionKeeper(
    string clientId,
    MqttOptions options,
    NameClaim name,
    Connector connector,
    CurrentConnection current,
    RefusedTopics refusedTopics,
    TimeProvider time,
    ILogger logger,
    TaskGroup tasks
)
{
    private const int LoggedFactor = 10;

    // A short timeout, because the node that the client leaves may not answer.
    private static readonly TimeSpan s_leaving = TimeSpan.FromMilliseconds(500);

    private readonly ReconnectPolicy _policy = options.NewReconnectPolicy();
    private bool _hasLoggedNameConflict;
    private long _failures;
    private long _nextLogged = 1;

    /// <summary>The last loss of a connection; null if none was lost.</summary>
    public ConnectionLoss? LastLoss { get; private set; }

    /// <summary>Called when a connection has ended, unless the program stops.</summary>
    public Action? Lost { get; set; }

    /// <summary>Why the last attempt to connect again failed; null if it succeeded.</summary>
    public string? LastFailure { get; private set; }

    private string At => options.OtherBrokers.Count > 0 ? $" at {BrokerAddress.NameOf(options.Address)}" : string.Empty;

    /// <summary>Connects for the first time and keeps connected from then on.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached within the start timeout, or refuses this client.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        Exception? last = null;
        var isListening = false;
        try
        {
            MqttConnection connection;
            try
            {
                connection = await ConnectInTimeAsync(Retries(_ => _policy.AtStart(), ConnectionTrouble.Is), options.StartTimeout);
            }
            catch (Exception exception) when (IsFailure(exception) && ConnectFault.IsSilence(last ?? exception))
            {
                // A busy machine may have needed the time to load its own code. A broker that listens gets one more attempt.
                isListening = await ListeningPort.IsOpenAsync(options, cancellationToken);
                if (!isListening)
                {
                    throw;
                }

                connection = await ConnectInTimeAsync(ResiliencePipeline.Empty, options.StartTimeout / 2);
            }

            tasks.Add(stopping => RunAsync(connection, stopping));
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            throw ConnectFault.Unreachable(last ?? exception, options, isListening);
        }

        bool IsFailure(Exception exception) => !cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception);

        async Task<MqttConnection> ConnectInTimeAsync(ResiliencePipeline attempts, TimeSpan bound)
        {
            using var deadline = new Deadline(bound, time, cancellationToken);
            return await attempts.ExecuteAsync(
                async token => await ConnectOrRefuseAsync(exception => last = MoreUsefulError(last, exception), token),
                deadline.Token
            );
        }
    }

    private ResiliencePipeline Retries(Func<Exception?, TimeSpan> pause, Func<Exception, bool> isRetried) =>
        new ResiliencePipelineBuilder { TimeProvider = time, Name = $"reconnect {clientId}" }
            .AddCancellableRetry(
                new RetryStrategyOptions
                {
                    ShouldHandle = attempt => ValueTask.FromResult(attempt.Outcome.Exception is { } exception && isRetried(exception)),
                    MaxRetryAttempts = int.MaxValue,
                    DelayGenerator = attempt => ValueTask.FromResult<TimeSpan?>(pause(attempt.Outcome.Exception)),
                }
            )
            .Build();

    /// <summary>The start timeout cuts the last attempt off, so an earlier attempt's error is more useful.</summary>
    private static Exception MoreUsefulError(Exception? known, Exception latest) => latest is TimeoutException ? known ?? latest : latest;

    /// <summary>
    /// At the start, a refusal is final unless the broker marks it as temporary. Retrying a wrong password does not help.
    /// </summary>
    private async Task<MqttConnection> ConnectOrRefuseAsync(Action<Exception> failed, CancellationToken cancellationToken)
    {
        try
        {
            return await connector.ConnectAsync(failed, cancellationToken);
        }
        catch (Exception exception)
            when (exception is MqttRefusedException { IsTemporary: false } or CredentialsException { IsCertain: true })
        {
            throw ConnectFault.Refused(exception, clientId, options);
        }
    }

    private async Task RunAsync(MqttConnection connection, CancellationToken stopping)
    {
        // No error ends the attempts: without a connection, the agent cannot be reached or repaired.
        var retries = Retries(failure => _policy.AfterFailure(ConnectFault.IsRefusal(failure, options)), static _ => true);
        long? lostBefore = null;
        while (true)
        {
            var readyAt = time.GetTimestamp();
            await UntilLostAsync(connection, connector.Left, stopping);
            current.Forget(connection);
            if (stopping.IsCancellationRequested)
            {
                await connection.CloseAsync(options.ConnectTimeout);
                await connection.DisposeAsync();
                return;
            }

            Lost?.Invoke();
            if (!connection.Lost.IsCancellationRequested)
            {
                // The program has moved to another node of the cluster.
                await connection.CloseAsync(s_leaving);
            }

            await connection.DisposeAsync();
            if (!connection.IsClosed)
            {
                var pause = Lose(connection, time.GetElapsedTime(readyAt), lostBefore);
                lostBefore = time.GetTimestamp();
                await Task.Delay(pause, time, stopping);
            }

            connection = await retries.ExecuteAsync(async token => await ReconnectAsync(token), stopping);
            _failures = 0;
            _nextLogged = 1;
            LastFailure = null;
            LogBack(clientId, At, connection.Number);
        }
    }

    private async Task<MqttConnection> ReconnectAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await connector.ConnectAsync(failure => LastFailure = $"{ReasonOf(failure)}{At}", cancellationToken);
        }
        catch (Exception exception)
        {
            if (!ConnectionTrouble.Is(exception))
            {
                FailureLog.Of(logger, $"Connecting {clientId} again")(exception);
            }

            // The task group treats only a cancellation as a normal end.
            tasks.Stopping.ThrowIfCancellationRequested();
            CountFailure();
            throw;
        }
    }

    private static string ReasonOf(Exception failure) =>
        failure is CredentialsException or MqttRefusedException ? failure.Message.TrimEnd('.') : ConnectFault.ReasonOf(failure);

    // Logs the 1st, the 10th, the 100th failure and so on, because a broker may be down for days.
    private void CountFailure()
    {
        if (++_failures == _nextLogged)
        {
            _nextLogged *= LoggedFactor;
            LogFailure(clientId, _failures, LastFailure, _nextLogged);
        }
    }

    private static async Task UntilLostAsync(MqttConnection connection, Task? left, CancellationToken stopping)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var lost = connection.Lost.Register(() => ended.TrySetResult());
        using var stopped = stopping.Register(() => ended.TrySetResult());
        await Task.WhenAny(ended.Task, left ?? ended.Task);
    }

    /// <summary>Notes why a connection was lost, and returns the pause before the next.</summary>
    private TimeSpan Lose(MqttConnection connection, TimeSpan lifetime, long? lostBefore)
    {
        if (connection.HasEndedOverRefusal)
        {
            LogEndedOverRefusal(clientId);
            return TimeSpan.Zero;
        }

        NetworkMetrics.Connection("lost");
        refusedTopics.Forget();
        var isTaken = name.IsLostToOther(connection.End.Kind, connection.Opened, lostBefore);
        var pause = _policy.AfterLoss(isTaken ? LossKind.NameTaken : connection.End.Kind, lifetime);
        LastLoss = new ConnectionLoss(time.GetUtcNow(), isTaken ? $"another client uses the name {clientId}" : connection.End.Reason);
        if (!isTaken)
        {
            _hasLoggedNameConflict = false;
            LogLost(clientId, connection.End.Reason, pause.TotalSeconds);
            connector.Leave();
        }
        else if (!_hasLoggedNameConflict)
        {
            // Log it once, because the two clients may disconnect each other for days.
            _hasLoggedNameConflict = true;
            LogTakenOver(clientId, pause.TotalSeconds);
        }

        return pause;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker connection {Client} was lost ({Reason}). Connecting again in {Seconds:0.#} s."
    )]
    private partial void LogLost(string client, string reason, double seconds);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Attempt {Attempt} to connect {Client} again has failed ({Reason}). It keeps trying, and logs attempt {Next} next."
    )]
    private partial void LogFailure(string client, long attempt, string? reason, long next);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "The broker ended the connection {Client} over a message that it refused. Connecting again."
    )]
    private partial void LogEndedOverRefusal(string client);

    [LoggerMessage(Level = LogLevel.Information, Message = "The broker connection {Client} is back{At}: connection {Number} of this run.")]
    private partial void LogBack(string client, string at, int number);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Another client uses the name {Client} at the broker. Two agents share a name, or an older run is still there: "
            + "give each a name of its own, or stop one. Trying again in {Seconds:0.#} s, and then about once a minute."
    )]
    private partial void LogTakenOver(string client, double seconds);
}
