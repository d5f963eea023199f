namespace FlameEdge.Mqtt.Connecting;

/// <summary>Holds the connection in use. While there is none, callers wait for the next.</summary>
internal sealed class CurrentConnection(TimeProvider time)
{
    private readonly Lock _gate = new();
    private TaskCompletionSource<MqttConnection> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private MqttConnection? _live;

    /// <summary>The connection; null while there is none.</summary>
    public MqttConnection? Live
    {
        get
        {
            lock (_gate)
            {
                return _live;
            }
        }
    }

    /// <summary>The connection, or the last one while there is none; null before the first.</summary>
    public MqttConnection? Last { get; private set; }

    /// <summary>The timestamp at which a connection was last set or withdrawn.</summary>
    public long ChangedAt { get; private set; } = time.GetTimestamp();

    /// <summary>Waits for a usable connection.</summary>
    public Task<MqttConnection> WaitAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return _next.Task.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Makes a connection available to callers.</summary>
    public void Set(MqttConnection connection)
    {
        lock (_gate)
        {
            Last = _live = connection;
            ChangedAt = time.GetTimestamp();
            _next.TrySetResult(connection);
        }
    }

    /// <summary>Withdraws a connection, if it is the present one.</summary>
    public void Forget(MqttConnection connection)
    {
        lock (_gate)
        {
            if (_live == connection)
            {
                _live = null;
                ChangedAt = time.GetTimestamp();
                _next = new TaskCompletionSource<MqttConnection>(TaskCreationOptions.RunContinuationsAsynchronously);
            }
        }
    }
}
