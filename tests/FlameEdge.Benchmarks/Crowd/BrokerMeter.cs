using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Crowd;

/// <summary>Reads mosquitto's counters and the job's phase. What the broker sends to the meter is subtracted.</summary>
/// <remarks>It counts the incoming messages itself, because mosquitto 2.0.11 leaves the retained ones out.</remarks>
internal sealed class BrokerMeter : IDisposable
{
    private const string MessagesOut = "$SYS/broker/publish/messages/sent";
    private const string BytesIn = "$SYS/broker/bytes/received";

    // The last of the three that mosquitto posts each second.
    private const string BytesOut = "$SYS/broker/bytes/sent";

    // A message with QoS 0 has a type, its length in one or two bytes, and its topic's length.
    private const int HeaderBytes = 4;
    private const int LongestShortMessage = 125;

    private readonly CrowdProcess _client;
    private readonly Dictionary<string, double> _counters = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private int _messages;
    private int _beats;
    private int _ownMessages;
    private long _ownBytes;
    private CrowdUse _use;
    private int _readings;
    private long _runningSince;

    public BrokerMeter(int port)
    {
        string[] arguments = ["-p", $"{port}", "-F", "%t %x", "-t", "flameedge/#", "-t", MessagesOut, "-t", BytesIn, "-t", BytesOut];
        _client = new("mosquitto_sub", arguments, (_, line) => Take(line));
    }

    /// <summary>The timestamp at which all workers of the job ran; 0 before that.</summary>
    public long RunningSince => Interlocked.Read(ref _runningSince);

    /// <summary>The counters, after the fleet has had some seconds to end what it was doing.</summary>
    public async Task<CrowdUse> ReadAsync(int seconds)
    {
        var before = Volatile.Read(ref _readings);
        await Eventually.HoldsAsync(() => Volatile.Read(ref _readings) >= before + seconds);
        lock (_gate)
        {
            return _use;
        }
    }

    public void Dispose() => _client.Dispose();

    private void Take(string line)
    {
        if (line.Split(' ', 2) is not [var topic, var hex])
        {
            return;
        }

        var payload = Convert.FromHexString(hex);
        var length = topic.Length + payload.Length;
        _ownMessages++;
        _ownBytes += length + HeaderBytes + (length > LongestShortMessage ? 1 : 0);
        if (topic.StartsWith('$'))
        {
            TakeCounter(topic, double.Parse(payload, CultureInfo.InvariantCulture));
            return;
        }

        _messages++;
        _beats += topic.EndsWith("/metrics", StringComparison.Ordinal) ? 1 : 0;
        if (topic == "flameedge/job/crowd/controller/event" && payload.AsSpan().IndexOf("\"state\":\"running\""u8) >= 0)
        {
            Interlocked.CompareExchange(ref _runningSince, TimeProvider.System.GetTimestamp(), 0);
        }
    }

    private void TakeCounter(string topic, double count)
    {
        _counters[topic] = count;
        if (topic != BytesOut)
        {
            return;
        }

        lock (_gate)
        {
            var sent = _counters.GetValueOrDefault(MessagesOut) - _ownMessages;
            _use = new(_messages, sent, _counters.GetValueOrDefault(BytesIn), count - _ownBytes, 0, 0, 0, _beats);
            _readings++;
        }
    }
}
