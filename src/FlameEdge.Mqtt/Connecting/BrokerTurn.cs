namespace FlameEdge.Mqtt.Connecting;

/// <summary>Counts how often a program has left a node of a cluster. The count selects the address of all its connections.</summary>
/// <remarks>
/// One connection leads. The other follows only once the leader is connected, and keeps receiving sensors' messages until then.
/// </remarks>
internal sealed class BrokerTurn
{
    private readonly Lock _gate = new();
    private (long Number, int Addresses, TaskCompletionSource Left)? _follower;
    private long _number;

    /// <summary>The present turn, from 0.</summary>
    public long Number => Interlocked.Read(ref _number);

    /// <summary>Leaves the present address for the next.</summary>
    public void Move() => Interlocked.Increment(ref _number);

    /// <summary>Registers the follower at the present turn. The task completes when the leader is connected to another node.</summary>
    public Task Follow(int addresses)
    {
        lock (_gate)
        {
            _follower = (Number, addresses, new(TaskCreationOptions.RunContinuationsAsynchronously));
            return _follower.Value.Left.Task;
        }
    }

    /// <summary>
    /// Records that the leader is connected in the present turn. Behind a single address, each turn may reach another node.
    /// </summary>
    public void Settle()
    {
        lock (_gate)
        {
            if (_follower is var (turn, addresses, left) && Number != turn && (addresses == 1 || (Number - turn) % addresses != 0))
            {
                left.TrySetResult();
            }
        }
    }
}
