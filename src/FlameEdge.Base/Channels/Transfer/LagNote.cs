namespace FlameEdge.Channels.Transfer;

/// <summary>What a worker's presence says about receivers that cannot keep up.</summary>
/// <param name="Overdue">The id of one of its broadcasts that each receiver should have by now; null if none lags.</param>
/// <param name="Fetches">True if the worker has left its role's topic, and takes only packets with its own address.</param>
internal readonly record struct LagNote(ulong? Overdue, bool Fetches);
