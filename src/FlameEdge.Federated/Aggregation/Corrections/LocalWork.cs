namespace FlameEdge.Federated.Aggregation.Corrections;

/// <summary>The result of a client's local training in one round.</summary>
internal readonly ref struct LocalWork
{
    /// <summary>The model that the client received.</summary>
    public required ReadOnlySpan<float> Received { get; init; }

    /// <summary>The client's model after the local steps.</summary>
    public required ReadOnlySpan<float> Trained { get; init; }

    /// <summary>The number of local steps, at least 1.</summary>
    public required int Steps { get; init; }

    /// <summary>The share of the learning rate that these steps had. By default 1.</summary>
    public double RateFactor
    {
        get => field > 0 ? field : 1;
        init;
    }
}
