using FlameEdge.Mqtt;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Operating;

/// <summary>The one connection of a client, made when it is first needed. Thread-safe.</summary>
internal sealed class ClientConnection(FlameEdgeClientOptions options, ILoggerFactory? loggers, TimeProvider time) : IAsyncDisposable
{
    private readonly AsyncLock _gate = new();
    private volatile MqttSession? _session;
    private bool _isDisposed;

    public bool IsConnected => _session?.IsConnected == true;

    /// <summary>The connection, which comes back by itself when it was lost.</summary>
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

        // Not on the caller's thread: a program with windows may wait on its only one.
        return _session ??= await Task.Run(ConnectAsync, cancellationToken).ConfigureAwait(false);

        Task<MqttSession> ConnectAsync() =>
            OperatorSession.VisitAsync(options.Mqtt, options.Name, options.Timeout, time, loggers, cancellationToken);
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
