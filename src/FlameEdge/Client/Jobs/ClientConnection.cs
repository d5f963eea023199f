using FlameEdge.Agent.Serving;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Client.Jobs;

/// <summary>The one connection of a client, made when it is first needed. Thread-safe.</summary>
/// <param name="read">Gives the options for each attempt. A host's own broker has an address only after its start.</param>
internal sealed partial class ClientConnection(Func<FlameEdgeClientOptions> read, ILoggerFactory? loggers, TimeProvider time)
    : IAsyncDisposable
{
    // Caches the active controller, so that calls in quick succession share one look-up.
    private static readonly TimeSpan s_activeStays = TimeSpan.FromSeconds(2);

    private readonly ILogger _logger = loggers?.CreateLogger<FlameEdgeClient>() ?? NullLogger<FlameEdgeClient>.Instance;
    private readonly Lock _gate = new();
    private readonly AsyncLock _lookUp = new();
    private readonly CancellationTokenSource _ended = new();
    private volatile MqttSession? _session;
    private volatile FlameEdgeClientOptions? _options;
    private volatile string? _fault;
    private Task<MqttSession>? _attempt;
    private (ActiveController Controller, long At)? _active;

    public bool IsConnected => _session?.IsConnected == true;

    /// <summary>True if streams wait for a broker and a controller that start later, as those of a host do.</summary>
    public bool IsPatient { get; init; }

    /// <summary>Why the last attempt to connect for the first time has failed; null if none has, or a later one has succeeded.</summary>
    public string? Fault => _fault;

    /// <summary>The options of the last attempt.</summary>
    public FlameEdgeClientOptions Options => _options ??= read();

    /// <summary>Returns the connection, which reconnects automatically.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    /// <exception cref="ObjectDisposedException">The client is disposed.</exception>
    public async ValueTask<MqttSession> OpenAsync(CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (_session is null)
        {
            var (attempt, isOwn) = Attempt();
            try
            {
                return await attempt.WaitAsync(cancellationToken).ConfigureAwait(false);
            }
            catch (ChannelException) when (!isOwn && time.GetElapsedTime(start) < Options.Timeout)
            {
                // The attempt of another call had begun earlier, so this call has time left.
            }
            catch (OperationCanceledException ended) when (!cancellationToken.IsCancellationRequested)
            {
                throw new ObjectDisposedException("The client was disposed while it connected", ended);
            }
        }

        return _session;
    }

    /// <summary>If <see cref="IsPatient"/>, waits until the client has connected once. Logs each new reason why it has not.</summary>
    /// <exception cref="ObjectDisposedException">The client is disposed.</exception>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        var pause = new ConnectPause();
        while (IsPatient && _session is null)
        {
            try
            {
                await OpenAsync(cancellationToken).ConfigureAwait(false);
            }
            catch (ChannelException error)
            {
                if (Interlocked.Exchange(ref _fault, error.Message) != error.Message)
                {
                    LogWaiting(error.Message);
                }

                // An attempt at a silent broker has pauses of its own.
                var isRefused = error.InnerException is MqttRefusedException || ConnectFault.IsRefusal(error.InnerException, Options.Mqtt);
                await Task.Delay(isRefused ? pause.After(isRefused) : TimeSpan.FromSeconds(1), time, cancellationToken)
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>Logs that a stream waits for a controller.</summary>
    public void NoteAbsence(AgentId controller) => LogNoController(controller.Value);

    /// <summary>The controller that the options name, or else the active one.</summary>
    public async Task<ActiveController> ControllerAsync(MqttSession session, CancellationToken cancellationToken)
    {
        using var held = await _lookUp.EnterAsync(cancellationToken).ConfigureAwait(false);
        if (_active is not { } known || time.GetElapsedTime(known.At) > s_activeStays)
        {
            AgentId? named = Options.NamedController is { } name ? new(name) : null;
            var found = await ActiveController
                .FindAsync(session, named, SenderRules.Open, Options.Timeout, cancellationToken)
                .ConfigureAwait(false);
            _active = known = (found, time.GetTimestamp());
        }

        return known.Controller;
    }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        Task attempt;
        lock (_gate)
        {
            attempt = _attempt ?? Task.CompletedTask;
        }

        await attempt.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_session is { } session)
        {
            await session.DisposeAsync().ConfigureAwait(false);
        }
    }

    // All calls share one attempt, so that none waits in a queue for the timeouts of others.
    private (Task<MqttSession> Attempt, bool IsOwn) Attempt()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_ended.IsCancellationRequested, typeof(FlameEdgeClient));

            // Leaves the caller's thread, because a desktop application may block its UI thread while it waits.
            return _attempt is { IsFaulted: false } running ? (running, false) : (_attempt = Task.Run(ConnectAsync, _ended.Token), true);
        }
    }

    private async Task<MqttSession> ConnectAsync()
    {
        var options = _options = read();
        var session = _session = await OperatorSession.VisitAsync(options.Mqtt, options.Name, options.Timeout, time, loggers, _ended.Token);
        if (Interlocked.Exchange(ref _fault, null) is not null)
        {
            LogConnected();
        }

        return session;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Why}; the client keeps trying.")]
    private partial void LogWaiting(string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The controller '{Controller}' does not answer; the client waits for it.")]
    private partial void LogNoController(string controller);

    [LoggerMessage(Level = LogLevel.Information, Message = "The client has reached the broker.")]
    private partial void LogConnected();
}
