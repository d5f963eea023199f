namespace FlameEdge.Mqtt.Connecting;

/// <summary>Counts how often a program has left a node of a cluster. The count selects the address of all its connections.</summary>
internal sealed class BrokerTurn
{
    private readonly Lock _gate = new();
    private TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _number;

    /// <summary>The present turn, from 0.</summary>
    public long Number => Interlocked.Read(ref _number);

    /// <summary>Completes when the present turn is over.</summary>
    public Task Over
    {
        get
        {
            lock (_gate)
            {
                return _over.Task;
            }
        }
    }

    /// <summary>Leaves the present address for the next.</summary>
    public void Move()
    {
        lock (_gate)
        {
            Interlocked.Increment(ref _number);
            _over.SetResult();
            _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
