using FlameEdge.Cli.Verbs;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>The options of one run of <c>watch</c>.</summary>
/// <param name="Mqtt">The broker and the login.</param>
/// <param name="Filters">The topics to search; empty for all.</param>
/// <param name="Listen">How long the search takes before the agent starts.</param>
/// <param name="Page">The address, password and TLS files of the page.</param>
internal sealed record WatchRequest(MqttOptions Mqtt, IReadOnlyList<string> Filters, TimeSpan Listen, PageSettings Page)
{
    public WatchFolder Folder { get; init; } = WatchFolder.Here;

    /// <summary>The sensors' own broker; null to keep what the settings have.</summary>
    public MqttOptions? Sensors { get; init; }

    /// <summary>The agent's name, if the user has chosen one.</summary>
    public string? Name { get; init; }

    /// <summary>The options about the webhook and the heartbeat.</summary>
    public NotifyRequest Notify { get; init; } = new();

    /// <summary>The value of <c>--rebirth</c>; null without it.</summary>
    public bool? Rebirth { get; init; }

    /// <summary>True to wait for a missing broker at the first start too.</summary>
    public bool Waits { get; init; }

    /// <summary>True to search although the settings have datasets.</summary>
    public bool SearchesAgain { get; init; }
}
