using FlameEdge.Rounds;

namespace FlameEdge.Federated.Exchange;

/// <summary>Body of a <see cref="Channels.MessageKind.Traffic"/>: the bytes of the workers below since the sender's last report.</summary>
/// <param name="Id">A random name, so that a repeated report counts once.</param>
/// <param name="Workers">The bytes of each worker and channel.</param>
internal sealed record TrafficReport(string Id, IReadOnlyList<WorkerTraffic?>? Workers);
