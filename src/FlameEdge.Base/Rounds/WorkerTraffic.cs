using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>The bytes that one worker has sent and received on one channel, with heads and repeats.</summary>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Channel">Name of the channel.</param>
/// <param name="Sent">Bytes that it sent. A message to several workers counts once, because the broker copies it.</param>
/// <param name="Received">Bytes that it received.</param>
public sealed record WorkerTraffic(string Worker, string Channel, long Sent, long Received)
{
    /// <summary>True if the worker is the aggregator of this channel. Missing otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAggregator { get; init; }

    /// <summary>True if messages of this worker went through the broker, because a direct way was blocked. Missing otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasDetour { get; init; }

    internal WorkerTraffic Plus(WorkerTraffic later) =>
        this with
        {
            Sent = Sent + later.Sent,
            Received = Received + later.Received,
            HasDetour = HasDetour || later.HasDetour,
        };
}
