namespace FlameEdge.Federated.Collecting;

/// <summary>The pace of a round: which rows its clients should train on, and by when they should finish.</summary>
/// <param name="LossThreshold">Clients train on rows with at least this loss, in nats; 0 in the first round.</param>
/// <param name="Deadline">Measured from the sending of the model; null while no client's speed is known.</param>
internal sealed record Pace(double LossThreshold, TimeSpan? Deadline);
