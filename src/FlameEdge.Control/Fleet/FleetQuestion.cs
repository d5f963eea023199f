namespace FlameEdge.Control.Fleet;

/// <summary>A question to all controllers.</summary>
internal sealed record FleetQuestion
{
    /// <summary>
    /// <c>listing</c>: which agents and jobs they know. <c>retired-config</c>: the same, with the configuration that they keep for
    /// <c>agent</c>. <c>candidate</c>: the sender is about to start a controller. <c>has-jobs</c>: the sender has stored jobs, so a
    /// gateway of <c>watch</c> stops a controller that has none.
    /// </summary>
    public required string Ask { get; init; }

    /// <summary>The agent that <c>retired-config</c> asks about.</summary>
    public string? Agent { get; init; }
}
