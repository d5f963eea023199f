namespace FlameEdge.Live.Devices.Incidents;

/// <summary>The stored state of a device's incident.</summary>
/// <param name="Shown">The incident with the headline of its causes.</param>
/// <param name="Kinds">The kinds of its causes so far.</param>
internal sealed record IncidentMemory(LiveIncident Shown, string[] Kinds)
{
    /// <summary>When it closed; null while it is open.</summary>
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>The faults that people have named, the last one first; null for none.</summary>
    public string[]? Named { get; init; }

    /// <summary>When the incident was taken, as of the last naming of a fault.</summary>
    public DateTimeOffset? NamedAt { get; init; }

    /// <summary>True once it has rested.</summary>
    public bool HasRested { get; init; }

    /// <summary>What the device's last answer has changed; null if it has named no fault.</summary>
    public FaultNaming? Naming { get; init; }
}

/// <summary>What <c>undo</c> needs to take back the name of a fault.</summary>
/// <param name="Before">The names that the incident had before the answer.</param>
/// <param name="IsRenamed">True if the answer has also renamed the cause of a class.</param>
internal sealed record FaultNaming(string[] Before, bool IsRenamed);
