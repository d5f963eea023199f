namespace FlameEdge.Telemetry.Collecting;

/// <summary>Where and when a message came.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Name">The device's name that the topic gives; empty if it gives none.</param>
/// <param name="Arrival">Seconds on the agent's steady clock.</param>
/// <param name="IsRetained">True if the broker had kept it.</param>
internal readonly record struct ArrivedMessage(string Topic, string Name, double Arrival, bool IsRetained);
