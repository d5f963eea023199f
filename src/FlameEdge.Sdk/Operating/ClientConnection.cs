using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Operating;

/// <summary>The one connection of a client, made when it is first needed. Thread-safe.</summary>
internal sealed class ClientConnection(FlameEdgeClientOptions options, ILoggerFactory? loggers, TimeProvider time) : IAsyncDisposable
{
    // Caches the active controller, so that calls in quick succession share one look-up.
    private static readonly TimeSpan s_activeStays = TimeSpan.FromSeconds(2);

    private readonly AsyncLock _gate = new();
    private volatile MqttSession? _session;
    private (AgentId Name, long At)? _active;
    private bool _isDisposed;

    public bool IsConnected => _session?.IsConnected == true;

    /// <summary>Returns the connection, which reconnects automatically.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker cannot be reached.</exception>
    /// <exception cref="ObjectDisposedException">The client is disposed.</exception>
    public async ValueTask<MqttSession> OpenAsync(CancellationToken cancellationToken)
    {
        if (_session is { } known)
        {
            return known;
        }

        using var held = await _gate.EnterAsync(cancellationToken).ConfigureAwait(false);
        ObjectDisposedException.ThrowIf(_isDisposed, typeof(FlameEdgeClient));

        // Leaves the caller's thread, because a desktop application may block its UI thread while it waits.
        return _session ??= await Task.Run(ConnectAsync, cancellationToken).ConfigureAwait(false);

        Task<MqttSession> ConnectAsync() =>
            OperatorSession.VisitAsync(options.Mqtt, options.Name, options.Timeout, time, loggers, cancellationToken);
    }

    /// <summary>The controller that the options name, or else the active one.</summary>
    public async Task<AgentId> ControllerAsync(MqttSession session, CancellationToken cancellationToken)
    {
        if (options.NamedController is { } name)
        {
            return new(name);
        }

        using var held = await _gate.EnterAsync(cancellationToken).ConfigureAwait(false);
        if (_active is not { } known || time.GetElapsedTime(known.At) > s_activeStays)
        {
            var found = await ActiveController
                .FindAsync(session, SenderRules.Open, options.Timeout, cancellationToken)
                .ConfigureAwait(false);
            _active = known = (found, time.GetTimestamp());
        }

        return known.Name;
    }

    public async ValueTask DisposeAsync()
    {
        using var held = await _gate.EnterAsync(CancellationToken.None).ConfigureAwait(false);
        _isDisposed = true;
        if (_session is { } session)
        {
            await session.DisposeAsync().ConfigureAwait(false);
        }
    }
}
