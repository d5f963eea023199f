using FlameEdge.Channels;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Sends the command <c>Node Control/Rebirth</c> at a limited rate. Thread-safe: all datasets of an agent share one.</summary>
internal sealed class RebirthRequests(ICommandSender sender, TimeProvider time)
{
    /// <summary>How often callers offer the nodes whose birth they need.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // Every host of the plant must read each birth, which can have a megabyte.
    private const int MaxPerInterval = 10;
    private const int MaxDoublings = 4;
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (long At, int Unanswered)> _asked = new(StringComparer.Ordinal);
    private long _intervalStart = time.GetTimestamp();
    private int _inInterval;

    /// <summary>Asks those nodes whose pause is over. The pause doubles while a node does not answer.</summary>
    /// <param name="nodes">Any topic of each node.</param>
    public async Task AskAsync(IEnumerable<SparkplugTopic> nodes, CancellationToken cancellationToken)
    {
        foreach (var node in nodes.Where(TryTake).Take(MaxPerInterval))
        {
            await sender.SendAsync(node.Commands, CommandAt(time.GetUtcNow()), cancellationToken);
        }
    }

    /// <summary>Takes the topic of any received message. A birth counts as its node's answer.</summary>
    public void NoteMessage(string topic)
    {
        if (SparkplugTopic.Of(topic) is not { IsBirth: true } birth)
        {
            return;
        }

        lock (_gate)
        {
            if (_asked.TryGetValue(birth.NodeName, out var last))
            {
                _asked[birth.NodeName] = (last.At, 0);
            }
        }
    }

    // A timestamp (field 1), and a metric (2) with its name (1), the data type (4) Boolean, and the value (14) true. Commands have no seq.
    private static byte[] CommandAt(DateTimeOffset now) =>
        PacedDocument.BytesOf(writer =>
        {
            writer.Write((byte)0x08);
            writer.Write7BitEncodedInt64(now.ToUnixTimeMilliseconds());
            byte[] metric = [0x12, 0x1A, 0x0A, 0x14, .. "Node Control/Rebirth"u8, 0x20, 0x0B, 0x70, 0x01];
            writer.Write(metric);
        });

    private bool TryTake(SparkplugTopic node)
    {
        lock (_gate)
        {
            if (time.GetElapsedTime(_intervalStart) >= Interval)
            {
                _intervalStart = time.GetTimestamp();
                _inInterval = 0;
            }

            var isKnown = _asked.TryGetValue(node.NodeName, out var last);
            var pause = s_pause * (1 << Math.Clamp(last.Unanswered - 1, 0, MaxDoublings));
            if (_inInterval == MaxPerInterval || (isKnown && time.GetElapsedTime(last.At) < pause))
            {
                return false;
            }

            if (!isKnown && _asked.Count == SparkplugSenders.MaxSenders)
            {
                _asked.Remove(_asked.MinBy(static one => one.Value.At).Key);
            }

            _asked[node.NodeName] = (time.GetTimestamp(), last.Unanswered + 1);
            _inInterval++;
            return true;
        }
    }
}
