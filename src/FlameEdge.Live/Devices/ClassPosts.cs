using System.Globalization;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Devices;

/// <summary>Queues the class of each picture or clip until the monitor's next turn. Not thread-safe.</summary>
/// <param name="lines">Receives lines for the log.</param>
internal sealed class ClassPosts(string dataset, RequestQueue<string> lines)
{
    // This is more than a minute of a camera at 60 frames a second.
    private const int MaxWaiting = 4096;
    private const int Decimals = 4;

    private readonly Queue<LivePost> _waiting = [];
    private string? _reported;

    /// <summary>Queues the message about one picture or clip.</summary>
    /// <param name="why">Why there is no class; null if there is one.</param>
    public void Add(string level, MediaMessage media, NamedClass? named, string? why, DateTimeOffset utc)
    {
        if (_waiting.Count == MaxWaiting)
        {
            _waiting.Dequeue();
            Report($"drops the oldest classes, because {MaxWaiting} wait for the broker");
        }
        else if (why is not null)
        {
            Report($"gives no class: {why}");
        }

        var message = new LiveClass
        {
            Class = named?.Class,
            Confidence = named is { } found ? Math.Round(found.Confidence, Decimals) : null,
            Why = why,
            Topic = media.Topic,
            Crc32 = media.Checksum.ToString("x8", CultureInfo.InvariantCulture),
            Time = utc,
        };
        _waiting.Enqueue(new(level, LiveKind.Class, JsonSerializer.SerializeToUtf8Bytes(message, LiveJson.Default.LiveClass)));
    }

    /// <summary>Moves the queued messages into the result of a turn.</summary>
    public LiveOutput MoveTo(LiveOutput output)
    {
        output = _waiting.Count == 0 ? output : output with { Classes = [.. _waiting] };
        _waiting.Clear();
        return output;
    }

    private void Report(string text)
    {
        if (_reported != text && lines.TryAdd($"the monitor of '{dataset}' {text}"))
        {
            _reported = text;
        }
    }
}
