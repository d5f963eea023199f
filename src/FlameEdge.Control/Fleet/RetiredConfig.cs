namespace FlameEdge.Control.Fleet;

/// <summary>What a controller keeps of one agent's configuration.</summary>
internal sealed record RetiredConfig
{
    /// <summary>The question that a controller answers with this.</summary>
    internal const string Question = "retired-config";

    /// <summary>Name of the agent.</summary>
    public required string Agent { get; init; }

    /// <summary>True if the agent is retired.</summary>
    public bool IsRetired { get; init; }

    /// <summary>The last message of its <c>config</c> topic with its signature, in base64. Missing if the controller keeps none.</summary>
    public string? Message { get; init; }
}
