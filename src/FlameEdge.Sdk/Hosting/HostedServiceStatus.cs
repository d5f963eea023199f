namespace FlameEdge.Hosting;

/// <summary>Tracks the health of a hosted service for the health checks.</summary>
/// <param name="name">The service's display name.</param>
internal sealed class HostedServiceStatus(string name, TimeProvider time) : IServiceReporter
{
    private static readonly TimeSpan s_heartbeatTimeout = TimeSpan.FromSeconds(30);
    private long _last = time.GetTimestamp();
    private volatile Func<bool>? _isConnected;
    private volatile bool _isEnding;
    private volatile string _status = "starting";

    /// <summary>
    /// The watchdog timeout. It is shorter than <see cref="s_heartbeatTimeout"/>, because a heartbeat may be late by up to a third of the
    /// watchdog timeout.
    /// </summary>
    public TimeSpan? Watchdog => TimeSpan.FromSeconds(20);

    /// <summary>
    /// True while the main loop runs. Also true while the broker is lost, because that may block the loop and a restart would not help.
    /// </summary>
    public bool IsLive =>
        _isEnding || _isConnected?.Invoke() == false || time.GetElapsedTime(Interlocked.Read(ref _last)) < s_heartbeatTimeout;

    /// <summary>True while the service is connected.</summary>
    public bool IsReady => !_isEnding && _isConnected?.Invoke() == true;

    /// <summary>The service's name and its status line.</summary>
    public string Text => $"{name}: {_status}";

    /// <inheritdoc/>
    public void Ready() => Alive();

    /// <inheritdoc/>
    public void Stopping() => _isEnding = true;

    /// <inheritdoc/>
    public void Alive() => Interlocked.Exchange(ref _last, time.GetTimestamp());

    /// <inheritdoc/>
    public void Connected(Func<bool> isConnected) => _isConnected = isConnected;

    /// <inheritdoc/>
    public void Status(string line) => _status = line;
}
