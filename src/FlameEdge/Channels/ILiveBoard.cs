using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>Posts what agents find in live data, and reads the answers and commands of people.</summary>
/// <remarks>Thread-safe. What is retained is repeated after every reconnect, because brokers lose it.</remarks>
public interface ILiveBoard
{
    /// <summary>Posts <paramref name="payload"/>; it replaces what this topic held where its kind is retained.</summary>
    /// <exception cref="ArgumentException">A retained payload exceeds <see cref="BulletinTopic.MaximumRetainedBytes"/>,
    /// or 60 000 bytes for an announcement or a list of devices.</exception>
    Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken);

    /// <summary>Takes a retained message down.</summary>
    Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken);

    /// <summary>Messages of some kinds, of one agent's devices or of all, until cancelled. A reader that falls far behind loses the oldest.</summary>
    IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken);

    /// <summary>The topic as it is written, for payloads that name topics.</summary>
    string TextOf(LiveTopic topic);

    /// <summary>The topic of an agent's life sign as it is written.</summary>
    string AliveTextOf(AgentId agent);
}

/// <summary>What a message about live data is.</summary>
public enum LiveKind
{
    /// <summary>What a device shows; retained.</summary>
    State,

    /// <summary>Why a device needs attention; retained while it lasts.</summary>
    Alarm,

    /// <summary>What people are asked about a device; retained while it is open.</summary>
    Question,

    /// <summary>What people say a device showed.</summary>
    Answer,

    /// <summary>What people want done, such as <c>pause 8h</c>.</summary>
    Command,

    /// <summary>A part of a device's history, for who asked for it.</summary>
    History,

    /// <summary>Which model classifies a dataset's devices; retained.</summary>
    Model,

    /// <summary>What Home Assistant needs to know of a device; retained, on its own topic.</summary>
    Discovery,

    /// <summary>Home Assistant's own life sign, which belongs to no agent.</summary>
    HomeAssistant,

    /// <summary>Why an answer or a command had no effect.</summary>
    Refusal,

    /// <summary>The names of all devices of an agent; retained. Its topic names no dataset and no device.</summary>
    Devices,

    /// <summary>The agent's reply to the command <c>ping</c>.</summary>
    Pong,
}

/// <summary>A place for messages about live data.</summary>
/// <param name="Agent">Whose monitor it is.</param>
/// <param name="Dataset">The telemetry dataset.</param>
/// <param name="Device">The device as a topic's level; <c>all</c> for all together; empty for <see cref="LiveKind.Model"/>.</param>
/// <param name="Kind">What it is.</param>
public readonly record struct LiveTopic(AgentId Agent, string Dataset, string Device, LiveKind Kind)
{
    /// <summary>The device that stands for all of a dataset.</summary>
    public const string All = "all";

    /// <summary>Home Assistant's own default for the first level of announcements.</summary>
    internal const string DefaultDiscoveryPrefix = "homeassistant";

    /// <summary>The bytes of an announcement or a list of devices. Azure Event Grid retains at most 64 KB.</summary>
    internal const int LongestListBytes = 60_000;

    private readonly string? _discoveryPrefix;

    /// <summary>True where the last message stays for those who come later.</summary>
    public bool IsRetained =>
        Kind is LiveKind.State or LiveKind.Alarm or LiveKind.Question or LiveKind.Model or LiveKind.Discovery or LiveKind.Devices;

    /// <summary>How the topic of an announcement begins.</summary>
    internal string DiscoveryPrefix
    {
        get => _discoveryPrefix ?? DefaultDiscoveryPrefix;
        init => _discoveryPrefix = value == DefaultDiscoveryPrefix ? null : value;
    }

    internal void RequirePostable(ReadOnlyMemory<byte> payload)
    {
        var most = Kind is LiveKind.Discovery or LiveKind.Devices ? LongestListBytes : BulletinTopic.MaximumRetainedBytes;
        if (IsRetained && payload.Length > most)
        {
            throw new ArgumentException(
                $"a retained message holds at most {most} bytes, this {Kind} has {payload.Length}",
                nameof(payload)
            );
        }
    }
}

/// <summary>A message about live data.</summary>
/// <param name="Topic">Where it stands.</param>
/// <param name="Payload">Its bytes; empty where a retained message was taken down.</param>
public sealed record LiveMessage(LiveTopic Topic, ReadOnlyMemory<byte> Payload)
{
    /// <summary>True where the broker had kept it.</summary>
    public bool IsRetained { get; init; }

    /// <summary>True for an answer or a command that was sent before the agent's monitors listened.</summary>
    internal bool IsLate { get; init; }

    /// <summary>Call it when this request and all before it have taken effect on disk. Else the next start gets them again.</summary>
    internal Action? Confirm { get; init; }
}
