using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>Publishes the results of monitors, and reads people's answers and commands.</summary>
/// <remarks>Thread-safe. Brokers can lose retained messages, so these are published again after every reconnect.</remarks>
internal interface ILiveBoard
{
    /// <summary>Publishes <paramref name="payload"/>. If the topic is retained, this replaces its retained message.</summary>
    /// <exception cref="ArgumentException">
    /// A retained payload exceeds <see cref="BulletinTopic.MaximumRetainedBytes"/>, or 60 000 bytes for an announcement or a list of
    /// devices.
    /// </exception>
    Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken);

    /// <summary>Deletes a retained message.</summary>
    Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the messages of the given kinds, for one agent or for all, until cancelled. A reader that falls far behind loses the oldest.
    /// </summary>
    IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken);

    /// <summary>Returns the topic as text, for payloads that name topics.</summary>
    string TextOf(LiveTopic topic);

    /// <summary>Returns the topic of an agent's connection status as text.</summary>
    string AliveTextOf(AgentId agent);
}

/// <summary>The type of a message about live data.</summary>
internal enum LiveKind
{
    /// <summary>The current state of a device. Retained.</summary>
    State,

    /// <summary>The reason why a device needs attention. Retained while the alarm lasts.</summary>
    Alarm,

    /// <summary>A question to people about a device. Retained while it is open.</summary>
    Question,

    /// <summary>A person's label for the state of a device.</summary>
    Answer,

    /// <summary>A person's command, such as <c>pause 8h</c>.</summary>
    Command,

    /// <summary>A part of a device's history, sent on request.</summary>
    History,

    /// <summary>Which model classifies a dataset's devices; retained.</summary>
    Model,

    /// <summary>The announcement of a device to Home Assistant. Retained, on Home Assistant's own topic.</summary>
    Discovery,

    /// <summary>Home Assistant's own status message, which belongs to no agent.</summary>
    HomeAssistant,

    /// <summary>Why an answer or a command had no effect.</summary>
    Refusal,

    /// <summary>The names of all devices of an agent; retained. Its topic names no dataset and no device.</summary>
    Devices,

    /// <summary>The agent's reply to the command <c>ping</c>.</summary>
    Pong,

    /// <summary>The class of one picture or clip.</summary>
    Class,
}

/// <summary>The topic of a message about live data.</summary>
/// <param name="Agent">The agent that runs the monitor.</param>
/// <param name="Dataset">The telemetry dataset.</param>
/// <param name="Device">The device's name as a topic level; <c>all</c> for all devices; empty for <see cref="LiveKind.Model"/>.</param>
/// <param name="Kind">The type of the message.</param>
internal readonly record struct LiveTopic(AgentId Agent, string Dataset, string Device, LiveKind Kind)
{
    /// <summary>The name that addresses all devices of a dataset.</summary>
    public const string All = "all";

    /// <summary>Home Assistant's own default for the first level of announcements.</summary>
    internal const string DefaultDiscoveryPrefix = "homeassistant";

    /// <summary>The size limit of an announcement or a list of devices. Azure Event Grid retains at most 64 KB.</summary>
    internal const int LongestListBytes = 60_000;

    private readonly string? _discoveryPrefix;

    /// <summary>True if the broker stores the last message for later subscribers.</summary>
    public bool IsRetained =>
        Kind is LiveKind.State or LiveKind.Alarm or LiveKind.Question or LiveKind.Model or LiveKind.Discovery or LiveKind.Devices;

    /// <summary>The prefix of an announcement's topic.</summary>
    internal string DiscoveryPrefix
    {
        get => _discoveryPrefix ?? DefaultDiscoveryPrefix;
        init => _discoveryPrefix = value == DefaultDiscoveryPrefix ? null : value;
    }

    internal void RequirePostable(ReadOnlyMemory<byte> payload)
    {
        var maxBytes = Kind is LiveKind.Discovery or LiveKind.Devices ? LongestListBytes : BulletinTopic.MaximumRetainedBytes;
        if (IsRetained && payload.Length > maxBytes)
        {
            throw new ArgumentException(
                $"a retained message holds at most {maxBytes} bytes, this {Kind} has {payload.Length}",
                nameof(payload)
            );
        }
    }
}

/// <summary>A message about live data.</summary>
/// <param name="Topic">The topic of the message.</param>
/// <param name="Payload">The bytes. Empty if a retained message was deleted.</param>
internal sealed record LiveMessage(LiveTopic Topic, ReadOnlyMemory<byte> Payload)
{
    /// <summary>True if the broker delivered it as a retained message.</summary>
    public bool IsRetained { get; init; }

    /// <summary>True for an answer or a command that was sent before the agent's monitors listened.</summary>
    internal bool IsLate { get; init; }

    /// <summary>For a request that arrives just after a cut of the agent's line, the time since that cut began; otherwise zero.</summary>
    internal TimeSpan LongestWait { get; init; }

    /// <summary>For a request from the sensors' broker, the board on which to reply; otherwise null.</summary>
    internal ILiveBoard? Site { get; init; }

    /// <summary>True for a request that has already arrived from the agent's other broker. It is only confirmed.</summary>
    internal bool IsCopy { get; init; }

    /// <summary>
    /// Call this once the effects of this request and all earlier ones are on disk. Otherwise they are delivered again at the next start.
    /// </summary>
    internal Action? Confirm { get; init; }
}
