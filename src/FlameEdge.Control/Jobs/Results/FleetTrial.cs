namespace FlameEdge.Control.Jobs.Results;

/// <summary>The trial of a version: which agents try it on live data, and what they have decided.</summary>
internal record FleetTrial
{
    /// <summary>When its run ended.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The agents that try the model.</summary>
    public HashSet<string> Agents { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The agents that already use the model.</summary>
    public HashSet<string> Taken { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The agents that have rejected the model, with their reasons.</summary>
    public Dictionary<string, string> Refused { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The latest decision time that the agents have reported.</summary>
    public DateTimeOffset? Until { get; set; }
}
