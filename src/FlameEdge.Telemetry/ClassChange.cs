namespace FlameEdge.Telemetry;

/// <summary>A person has renamed or removed a class, or has added such a name again. Each gateway applies a change once.</summary>
/// <param name="Id">Tells this change from all others in the fleet.</param>
/// <param name="Time">When it was made, in milliseconds since 1970. It is later than all changes that its gateway knew.</param>
/// <param name="From">The old name; null if a name is added again.</param>
/// <param name="To">The new name; null if the class is removed.</param>
internal sealed record ClassChange(string Id, long Time, string? From, string? To)
{
    public const int LongestId = 16;

    public static string NewId() => Guid.NewGuid().ToString("N")[..LongestId];
}
