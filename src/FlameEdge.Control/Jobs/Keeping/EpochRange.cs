namespace FlameEdge.Control.Jobs;

/// <summary>Consecutive epochs, including both ends.</summary>
internal sealed record EpochRange(long First, long Last);
