namespace FlameEdge.Control.Fleet;

/// <summary>The operators' settings for a controller's fleet.</summary>
internal sealed record ControllerConfig
{
    /// <summary>Agents that get no new work.</summary>
    public IReadOnlyList<string> Draining
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Agents that were retired (<c>true</c>) or taken back (<c>false</c>). Agents that are not listed stay as they are.</summary>
    public IReadOnlyDictionary<string, bool>? Forgotten { get; init; }

    /// <summary>Replacements, by the name of the former agent. Agents that are not listed stay as they are.</summary>
    public IReadOnlyDictionary<string, string>? Replaced { get; init; }
}
