namespace FlameEdge.Live;

/// <summary>One problem of a device, from its first sign to its repair. All causes, answers and notes of that time belong to it.</summary>
/// <param name="Id">Identifies the incident among those of its device.</param>
/// <param name="Since">When its first cause began.</param>
/// <param name="Headline">The fault that people have named, or else the most important cause in words.</param>
/// <param name="State">
/// <c>new</c>; <c>taken</c> once it is acknowledged; <c>resting</c> until the device is checked in the mode in which it began; or
/// <c>closed</c>.
/// </param>
public sealed record LiveIncident(string Id, DateTimeOffset Since, string Headline, string State)
{
    /// <summary>The fault that people have named, with its present name. Missing without one.</summary>
    public string? Fault { get; init; }

    /// <summary>The most important cause in a few words, such as <c>past its limit</c>.</summary>
    public string? Cause { get; init; }

    internal const string New = "new";
    internal const string Taken = "taken";
    internal const string Resting = "resting";
    internal const string Closed = "closed";

    internal bool IsOpen => State != Closed;

    internal bool IsResting => State == Resting;
}
