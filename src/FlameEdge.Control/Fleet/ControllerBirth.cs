namespace FlameEdge.Control.Fleet;

/// <summary>The description of a controller. The controller publishes it before any other message.</summary>
internal sealed record ControllerBirth
{
    /// <summary>Name of the controller.</summary>
    public required string Controller { get; init; }

    /// <summary>Epoch that it claims. The controller with the highest epoch is in charge.</summary>
    public required long Epoch { get; init; }

    /// <summary>Random name of this run.</summary>
    public required string Session { get; init; }

    /// <summary>Random name of its state, which stays the same in all copies. Missing for a standby without a copy.</summary>
    public string? Origin { get; init; }

    /// <summary><c>true</c> for a standby, whose epoch is 0. Missing otherwise.</summary>
    public bool? Standby { get; init; }

    /// <summary>
    /// SHA-256 of the state list that the controller offers to standbys, or that a standby has copied. Missing without a standby.
    /// </summary>
    public string? Copy { get; init; }

    /// <summary>Epoch with which a standby's copy was written. Missing for the active controller.</summary>
    public long? CopyEpoch { get; init; }

    /// <summary>Program and version.</summary>
    public string? Version { get; init; }

    /// <summary>Programs with different protocol numbers do not train together. A missing number counts as 0.</summary>
    public int Protocol { get; init; }

    /// <summary>The status of its webhook. Missing without <c>--notify-file</c>.</summary>
    public IReadOnlyList<WebhookReport>? Notify { get; init; }
}
