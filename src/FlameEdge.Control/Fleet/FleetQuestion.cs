namespace FlameEdge.Control.Fleet;

/// <summary>A question to all controllers.</summary>
public sealed record FleetQuestion
{
    /// <summary><c>listing</c>: which agents and jobs they know. <c>candidate</c>: the sender is about to start a controller.</summary>
    public required string Ask { get; init; }
}
