using FlameEdge.Channels;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Answers and commands for this agent that no monitor has read yet. Not thread-safe.</summary>
/// <remarks>The broker sends stored requests as soon as the agent connects, long before the monitors listen.</remarks>
/// <param name="logger">Logs one warning if there are too many requests.</param>
internal sealed partial class HeldRequests(ILogger logger)
{
    /// <summary>The limit of held requests. It equals mosquitto's default queue limit for a client.</summary>
    public const int MaxRequests = 1000;

    /// <summary>Monitors read at most this number of bytes of a request.</summary>
    public const int LongestBytes = 2048;

    private readonly List<LiveMessage> _held = [];
    private bool _hasWarned;

    /// <summary>Holds a request, or drops and counts it if there is no room.</summary>
    public void Add(LiveMessage request)
    {
        if (_held.Count < MaxRequests)
        {
            var payload = request.Payload[..Math.Min(request.Payload.Length, LongestBytes)].ToArray();
            _held.Add(request with { Payload = payload, IsLate = true });
            return;
        }

        Queues.CountDrop("monitors");
        if (!_hasWarned)
        {
            _hasWarned = true;
            LogFull(MaxRequests);
        }
    }

    /// <summary>Removes and returns the requests of these kinds, the oldest first.</summary>
    public IReadOnlyList<LiveMessage> Take(IReadOnlyList<LiveKind> kinds)
    {
        var taken = _held.FindAll(request => kinds.Contains(request.Topic.Kind));
        _held.RemoveAll(request => kinds.Contains(request.Topic.Kind));
        return taken;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "More than {Most} answers and commands came while no monitor listened. The later ones are dropped; send them again."
    )]
    private partial void LogFull(int most);
}
