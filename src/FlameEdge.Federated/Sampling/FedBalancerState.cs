namespace FlameEdge.Federated.Sampling;

/// <summary>
/// The state of a <see cref="FedBalancerControl"/>. A control created from it continues with the same threshold and deadline.
/// </summary>
/// <param name="LossRatio">ltr, in [0, 1]: the position of the threshold between the low and the high losses.</param>
/// <param name="DeadlineRatio">
/// ddlr, in [0, 1]: the position of the deadline between the deadlines for one epoch and for all epochs.
/// </param>
/// <param name="Low">The lowest loss of the last round.</param>
/// <param name="High">The mean of the clients' 80th percentiles in the last round.</param>
/// <param name="Benefits">The benefits of the latest rounds, which the next adjustment compares; fewer than 2 w.</param>
internal sealed record FedBalancerState(double LossRatio, double DeadlineRatio, double Low, double High, IReadOnlyList<double> Benefits);
