using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Serving;

/// <summary>Reports refused answers and commands as events, at most 20 a second. The next event reports how many were dropped.</summary>
/// <remarks>Not thread-safe. Each reason is still published on the device's topic <c>refusal</c>.</remarks>
/// <param name="post">Posts an event of the agent.</param>
internal sealed class RefusalEvents(Func<byte[], CancellationToken, Task> post, TimeProvider time)
{
    private const int MaxPerSecond = 20;
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private readonly Queue<long> _sentAt = new();
    private int _leftOut;

    public async Task ReportAsync(string topic, string why, CancellationToken cancellationToken)
    {
        while (_sentAt.TryPeek(out var oldest) && time.GetElapsedTime(oldest) >= s_second)
        {
            _sentAt.Dequeue();
        }

        if (_sentAt.Count == MaxPerSecond)
        {
            _leftOut++;
            Queues.CountDrop("refusal events");
            return;
        }

        var refusalEvent = new JsonObject
        {
            ["event"] = "refused",
            ["topic"] = topic,
            ["why"] = why,
        };
        if (_leftOut > 0)
        {
            refusalEvent["count"] = _leftOut;
        }

        _leftOut = 0;
        _sentAt.Enqueue(time.GetTimestamp());
        await post(Encoding.UTF8.GetBytes(refusalEvent.ToJsonString()), cancellationToken);
    }
}
