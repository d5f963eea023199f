namespace FlameEdge.Hosting.Telemetry;

/// <summary>What has been collected of a dataset.</summary>
/// <param name="Name">The dataset.</param>
/// <param name="Rows">Rows on board.</param>
/// <param name="RowsByClass">The same by class, or under the names of the measured values.</param>
/// <param name="Windows">Windows since the start, whether labelled and kept or not.</param>
/// <param name="Messages">Messages since the start.</param>
/// <param name="Dropped">Messages since the start that were not worked on, by reason: <c>malformed</c>, <c>too many</c>, <c>too many devices</c>, <c>unknown label</c>; and windows with <c>no label</c>, with <c>no older value</c> or whose label is <c>too far ahead</c>.</param>
/// <param name="Gaps">Windows given up because messages were missing.</param>
public sealed record TelemetryStatus(
    string Name, int Rows, IReadOnlyDictionary<string, int> RowsByClass, long Windows, long Messages, IReadOnlyDictionary<string, long> Dropped, long Gaps)
{
    /// <summary>True where something gives labels, so that jobs can learn from it.</summary>
    public bool IsLearnable { get; init; } = true;

    /// <summary>Why its messages are not read, or its rows not stored; null if they are.</summary>
    internal string? Fault { get; init; }

    /// <summary>The same as <see cref="Dropped"/> by reason and field, such as <c>malformed temperature</c>.</summary>
    public IReadOnlyDictionary<string, long> DroppedByField { get; init; } = new Dictionary<string, long>(StringComparer.Ordinal);
}
