using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>What the agent stores about a device's bearing.</summary>
/// <param name="Given">What people have entered.</param>
/// <param name="Shown">The last periods in which the lines showed a race.</param>
/// <param name="Labelled">The last answers about such periods.</param>
internal sealed record BearingMemory(LiveBearing? Given, RacePeriod[]? Shown, RacePeriod[]? Labelled);

/// <summary>A period in which the lines showed a race.</summary>
/// <param name="Class">The fault that people have named for it; null for none.</param>
internal sealed record RacePeriod(Race Race, DateTimeOffset From, DateTimeOffset To, string? Class = null);
