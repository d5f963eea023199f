using FlameEdge.Control.Fleet;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Topology;
using FlameEdge.Trainers;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// An agent's effective settings from all layers. <see cref="ConfigKeys"/> describes each key and marks those that can be set remotely.
/// </summary>
internal sealed class AgentSettings
{
    /// <summary>The agent's name in the fleet. The default is the gateway's host name, made safe for topics.</summary>
    public string Name { get; set; } = SafeName.From(Environment.MachineName) ?? string.Empty;

    /// <summary>First level of every topic.</summary>
    public string Prefix { get; set; } = "flameedge";

    /// <summary>The broker.</summary>
    public BrokerSettings Broker { get; } = new();

    /// <summary>The sensors' broker; null if they use <see cref="Broker"/>.</summary>
    public MqttOptions? SensorBroker { get; set; }

    /// <summary>True if people get states and alarms at <see cref="SensorBroker"/>, and can act there.</summary>
    public bool HasSiteAlarms { get; set; }

    /// <summary>The settings for direct connections to peers.</summary>
    public DirectOptions Peer { get; init; } = new();

    /// <summary>The hosting program's MQTT options, for the values that have no key here; null if the agent is its own program.</summary>
    public MqttOptions? HostMqtt { get; init; }

    /// <summary>A firmware profile: a file, or the name of a class of gateways; null for none.</summary>
    public string? Profile { get; set; }

    /// <summary>The folder for the agent's own state, its jobs' state and their results.</summary>
    public string State { get; set; } = DefaultPlaces.Here.State;

    /// <summary>The only folder jobs may read; <c>data</c> in the state folder by default.</summary>
    public string? Data { get; set; }

    /// <summary>The agent's tags, which jobs can use to select agents.</summary>
    public Dictionary<string, string> Labels { get; } = new(StringComparer.Ordinal);

    /// <summary>The custom kinds that the hosting program adds.</summary>
    public KindCatalog Kinds { get; init; } = new();

    /// <summary>The commands that run as trainers. Only the gateway's own configuration sets them.</summary>
    public IReadOnlyList<TrainerCommand> Trainers { get; set; } = [];

    /// <summary>Datasets on board, by name.</summary>
    public IReadOnlyDictionary<DatasetId, DatasetSpec> Datasets { get; set; } = new Dictionary<DatasetId, DatasetSpec>();

    /// <summary>The files of the gateway's own datasets. Configuration through the broker does not change them.</summary>
    public DeclaredFiles Declared
    {
        get => field ??= new(Datasets.Values);
        set;
    }

    /// <summary>The agent's resource limits, before the profile and the policy apply.</summary>
    public AgentLimits Limits { get; set; } = new();

    /// <summary>The window and chunk sizes of transfers.</summary>
    public TransferSettings Transfer { get; } = new();

    /// <summary>The configured telemetry sources, and those that were rejected.</summary>
    public TelemetryReading Telemetry { get; set; } = new([], []);

    /// <summary>The monitors, as configured.</summary>
    public MonitorReading Monitors { get; set; } = new([], []);

    /// <summary>The monitors, except those whose dataset is not collected.</summary>
    public MonitorReading Watched => Monitors.Fitting(Telemetry.Sources).For([.. Telemetry.Sources.Select(static source => source.Name)]);

    /// <summary>The webhooks that alarms are sent to.</summary>
    public IReadOnlyList<WebhookSettings> Notify { get; set; } = [];

    /// <summary>The page's address, for links in notifications; null for none.</summary>
    public string? PageUrl { get; set; }

    /// <summary>The webhooks, each with the page's address.</summary>
    public IReadOnlyList<WebhookSettings> LinkedWebhooks() => [.. Notify.Select(webhook => webhook with { Page = PageUrl })];

    /// <summary>The outside service that notices a dead gateway; null for none.</summary>
    public HeartbeatSettings? Heartbeat { get; set; }

    /// <summary>The minimum log level.</summary>
    public LogLevel LogLevel { get; set; } = LogLevel.Information;

    /// <summary>The path of the agent's own policy file; null for none.</summary>
    public string? Policy { get; set; }

    /// <summary>The full path of the data folder.</summary>
    public string DataFolder => Path.GetFullPath(Data ?? Path.Combine(State, "data"));
}

/// <summary>The broker's address and the agent's credentials.</summary>
internal sealed class BrokerSettings
{
    /// <summary><c>mqtt://host:port</c>, or <c>mqtts://host:port</c> for TLS; several for a cluster.</summary>
    public BrokerList Url { get; set; } = new([new("mqtt://localhost:1883")]);

    /// <summary>True if the one address is a load balancer in front of a cluster.</summary>
    public bool IsBalanced { get; set; }

    /// <summary>True for a cluster, which stores nothing for an agent that is offline.</summary>
    public bool IsCluster => IsBalanced || Url.Addresses.Count > 1;

    /// <summary>The MQTT user. If there is a password, the default is the agent's name.</summary>
    public string? User { get; set; }

    /// <summary>The password from a hosting program. No key sets it.</summary>
    public string? Password { get; set; }

    /// <summary>A file whose first line is the password.</summary>
    public string? PasswordFile { get; set; }

    /// <summary>A PEM file with the authorities trusted for the broker's certificate.</summary>
    public string? CaFile { get; set; }

    /// <summary>A PEM file with the agent's certificate.</summary>
    public string? CertificateFile { get; set; }

    /// <summary>A PEM file with the certificate's key.</summary>
    public string? KeyFile { get; set; }

    /// <summary><c>auto</c>, <c>5</c> or <c>3.1.1</c>.</summary>
    public string Protocol { get; set; } = "auto";

    /// <summary>
    /// A file with the broker's capabilities, as <c>flame-edge broker probe</c> writes it; null for a broker that follows the standard.
    /// </summary>
    public string? Profile { get; set; }

    /// <summary>The idle time before the agent pings the broker, in seconds; null for the profile's value, or 10.</summary>
    public int? KeepAliveSeconds { get; set; }

    /// <summary>How long the broker keeps the session of an offline agent, in seconds; null for the profile's value, or 3600.</summary>
    public int? SessionExpirySeconds { get; set; }
}

/// <summary>The window and chunk sizes of transfers.</summary>
internal sealed class TransferSettings
{
    /// <summary>The bytes of a transfer that may be in flight at once; null for the profile's value, or the transport's default.</summary>
    public int? WindowBytes { get; set; }

    /// <summary>The size of one chunk in bytes; null for the transport's default.</summary>
    public int? ChunkBytes { get; set; }
}
