namespace FlameEdge.Control.Fleet;

/// <summary>What operators want of the controller's fleet.</summary>
public sealed record ControllerConfig
{
    /// <summary>Agents that get no new work.</summary>
    public IReadOnlyList<string> Draining
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Devices that were retired (<c>true</c>) or taken back (<c>false</c>). Names that are missing stay as they are.</summary>
    public IReadOnlyDictionary<string, bool>? Forgotten { get; init; }

    /// <summary>Replacements, by the name of the former device. Names that are missing stay as they are.</summary>
    public IReadOnlyDictionary<string, string>? Replaced { get; init; }
}
