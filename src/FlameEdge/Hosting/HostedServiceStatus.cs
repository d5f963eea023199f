namespace FlameEdge.Hosting;

/// <summary>Tracks the health of a running service for the health checks. Thread-safe.</summary>
/// <param name="name">The service's display name.</param>
internal sealed class HostedServiceStatus(string name, TimeProvider time) : IServiceReporter, IHealthSource
{
    private const string Waiting = "waiting for the broker";
    private static readonly TimeSpan s_heartbeatTimeout = TimeSpan.FromSeconds(30);
    private long _last = time.GetTimestamp();
    private volatile Func<bool>? _isConnected;
    private volatile Func<bool>? _hasSensors;
    private volatile bool _hasStarted;
    private volatile bool _isEnding;
    private volatile string _status = "starting";

    /// <summary>The broker's address, for the reason why the service is not ready.</summary>
    public string? Broker { get; init; }

    /// <summary>The longest time of an attempt to connect for the first time. The service sends no heartbeat meanwhile.</summary>
    public TimeSpan LongestAttempt { get; init; }

    /// <summary>
    /// The watchdog timeout. It is shorter than <see cref="s_heartbeatTimeout"/>, because a heartbeat may be late by up to a third of the
    /// watchdog timeout.
    /// </summary>
    public TimeSpan? Watchdog => TimeSpan.FromSeconds(20);

    /// <summary>
    /// True while the main loop runs. Also true while the broker is lost, because that may block the loop and a restart would not help.
    /// </summary>
    public bool IsLive =>
        _isEnding
        || _isConnected?.Invoke() == false
        || time.GetElapsedTime(Interlocked.Read(ref _last)) < s_heartbeatTimeout + (_isConnected is null ? LongestAttempt : TimeSpan.Zero);

    /// <summary>True while the service is connected.</summary>
    public bool IsReady => WhyNotReady is null;

    /// <inheritdoc/>
    public string? WhyNotReady =>
        _isEnding ? $"{name}: stopping"
        : _isConnected?.Invoke() != true ? $"{name}: {WhyNotConnected()}"
        : _hasSensors?.Invoke() == false ? $"{name}: waiting for the sensors' broker"
        : null;

    /// <inheritdoc/>
    public string? WhyNotLive =>
        IsLive ? null : $"{name}: its main loop has stood still for {s_heartbeatTimeout.TotalSeconds} s ({_status})";

    /// <inheritdoc/>
    public void Ready()
    {
        _hasStarted = true;
        Alive();
    }

    /// <inheritdoc/>
    public void Stopping() => _isEnding = true;

    /// <inheritdoc/>
    public void Alive() => Interlocked.Exchange(ref _last, time.GetTimestamp());

    /// <inheritdoc/>
    public void Connected(Func<bool> isConnected)
    {
        Alive();
        _isConnected = isConnected;
    }

    /// <inheritdoc/>
    public void HasSensorBroker(Func<bool> isConnected) => _hasSensors = isConnected;

    /// <inheritdoc/>
    public void Status(string line) => _status = line;

    // The status line has the cause after a failed attempt. It may be older than the loss of a connection.
    private string WhyNotConnected() =>
        _status is var line && (!_hasStarted || line.StartsWith($"{Waiting}:", StringComparison.Ordinal)) ? line : $"{Waiting} at {Broker}";
}
