namespace FlameEdge.Federated.Ring;

/// <summary>A range [From, To) of the model's flat values.</summary>
internal readonly record struct RingRange(int From, int To)
{
    /// <summary>The number of values. It can be 0 if there are fewer values than members.</summary>
    public int Length => To - From;
}
