namespace FlameEdge.Control.Jobs.Keeping;

/// <summary>Consecutive epochs, including both ends.</summary>
internal sealed record EpochRange(long First, long Last);
