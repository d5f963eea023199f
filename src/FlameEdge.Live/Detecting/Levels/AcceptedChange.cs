namespace FlameEdge.Live.Detecting.Levels;

/// <summary>An alarm that counts as usual.</summary>
/// <param name="From">When its cause began.</param>
/// <param name="To">When the cause ended, or the present.</param>
/// <param name="Windows">Its windows.</param>
/// <param name="IsByTime">True for <c>acceptAfter</c>. The change may be a fault that passes.</param>
internal sealed record AcceptedChange(DateTimeOffset From, DateTimeOffset To, IReadOnlyList<float[]> Windows, bool IsByTime)
{
    /// <summary>The checks that are on; none for an alarm that is over.</summary>
    public CheckSet On { get; init; }

    /// <summary>Since when a check has been on without a break.</summary>
    public DateTimeOffset SteadyFrom { get; init; } = To;
}
