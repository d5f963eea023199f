using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Serving;

/// <summary>Derives the agent's facts, limits and MQTT options from its configuration.</summary>
/// <param name="host">The program's roles and engines.</param>
/// <param name="policy">The owner's policy.</param>
/// <param name="profile">The firmware profile; null for none.</param>
/// <param name="hardware">The measured hardware.</param>
internal sealed class AgentParts(HostParts host, AgentPolicy policy, FirmwareProfile? profile, HardwareFacts hardware)
{
    private readonly Dictionary<string, string> _runtimes = host.Engines.ToDictionary(
        engine => engine.Name,
        engine => engine.PackageVersion,
        StringComparer.Ordinal
    );

    /// <summary>The agent's state, whose faults and losses it reports; null for none.</summary>
    public AgentDisk? Disk { get; init; }

    /// <summary>Gives the status of the webhooks, or null without any.</summary>
    public Func<IReadOnlyList<WebhookReport>?> Webhooks { get; init; } = static () => null;

    /// <summary>The agent's last log lines about sensors and monitors; null for none.</summary>
    public RecentLog? Log { get; init; }

    /// <summary>Builds the facts that the agent reports about itself.</summary>
    /// <param name="settings">The effective settings.</param>
    /// <param name="report">The outcome of the remote configuration.</param>
    /// <param name="collected">Datasets made of telemetry, with their rows.</param>
    public AgentFacts FactsOf(AgentSettings settings, ConfigReport? report, IReadOnlyDictionary<DatasetId, int> collected) =>
        new()
        {
            Birth = new AgentBirth
            {
                Agent = settings.Name,
                Incarnation = 0,
                Version = Version(),
                Commit = BuildVersion.Current.Commit,
                Profile = profile?.Name,
                IsCluster = settings.Broker.IsCluster ? true : null,
                Hardware = hardware,
                Limits = LimitsOf(settings),
                Runtimes = _runtimes,
                Kinds = KindsOf(settings) is [_, ..] kinds ? kinds : null,
                Programs = [.. host.Roles.Names.Where(program => AgentPolicy.Allows(policy.Programs, program))],
                Datasets =
                [
                    .. settings.Datasets.Values.Select(dataset => new DatasetOnBoard(
                        dataset.Id.Value,
                        Rows: null,
                        dataset.Labels.Count > 0 ? dataset.Labels : null
                    )),
                    .. collected
                        .Where(dataset => !settings.Datasets.ContainsKey(dataset.Key))
                        .Select(dataset => new DatasetOnBoard(dataset.Key.Value, dataset.Value)),
                ],
                DatasetCount = settings.Datasets.Count + collected.Keys.Count(id => !settings.Datasets.ContainsKey(id)),
                Labels = settings.Labels,
                LostState = Disk?.Loss,
                StateFault = Disk?.Fault,
                Notify = Webhooks(),

                // A log line can quote a sensor's value. If the policy turns 'history' off, such values must stay on the gateway.
                Log = LimitsOf(settings).IsMetered is true || policy.History == false ? null : Log?.Lines,
            },
            Datasets = settings.Datasets,
            Declared = settings.Declared,
            Collected = collected.Keys.ToHashSet(),
            Config = report,
            Alert = Disk?.StartFault,
        };

    /// <summary>The strictest limits of the hardware, the profile, the configuration and the policy.</summary>
    public AgentLimits LimitsOf(AgentSettings settings)
    {
        var device = new AgentLimits { MemoryBytes = hardware.MemoryBytes, Threads = hardware.Cores };
        return AgentLimits.Least(device, profile?.ToLimits() ?? new(), settings.Limits, policy.Most);
    }

    /// <summary>The options for the connection to the broker.</summary>
    public MqttOptions MqttOf(AgentSettings settings)
    {
        var broker = settings.Broker;
        var limits = LimitsOf(settings);
        var mqtt = settings.HostMqtt?.Copy() ?? new();
        var transfer = mqtt.Transfer;

        // The agents of a host must not share the files of their transfers.
        transfer.AssemblyFolder = transfer.AssemblyFolder is { Length: > 0 } shared
            ? Path.Combine(shared, settings.Name)
            : Path.Combine(settings.State, "incoming");
        transfer.WindowBytes = Math.Min(settings.Transfer.WindowBytes ?? transfer.WindowBytes, limits.WindowBytes ?? int.MaxValue);
        transfer.ChunkBytes = Math.Min(
            settings.Transfer.ChunkBytes ?? transfer.ChunkBytes,
            Math.Min(transfer.WindowBytes, (limits.LargestPacketBytes ?? int.MaxValue) / 2)
        );
        var keepAlive =
            broker.IsCluster && limits.IsMetered is not true
                ? MqttOptions.ClusterKeepAliveSeconds
                : profile?.KeepAliveSeconds ?? MqttOptions.UsualKeepAliveSeconds;
        mqtt.Brokers = broker.Url;
        mqtt.IsCluster = broker.IsCluster;
        mqtt.Prefix = settings.Prefix;
        mqtt.User = broker.User;
        mqtt.Password = broker.Password;
        mqtt.PasswordFile = broker.PasswordFile;
        mqtt.CaFile = broker.CaFile;
        mqtt.CertificateFile = broker.CertificateFile;
        mqtt.KeyFile = broker.KeyFile;
        mqtt.Protocol = broker.Protocol;
        mqtt.BrokerProfile = broker.Profile;
        mqtt.KeepAlive = TimeSpan.FromSeconds(broker.KeepAliveSeconds ?? keepAlive);
        mqtt.SessionExpiry = TimeSpan.FromSeconds(broker.SessionExpirySeconds ?? profile?.SessionExpirySeconds ?? 3600);
        mqtt.Direct = settings.Peer;
        mqtt.PostsState = true;
        mqtt.IsVisit = false;
        mqtt.Job = null;
        return mqtt;
    }

    // Only the names of trainers leave the gateway, not their commands.
    private string[] KindsOf(AgentSettings settings) =>
        [
            .. host.Roles.Kinds.All.Union(
                settings.Trainers.Select(static trainer => OwnKind.OfTrainer(trainer.Name).Id),
                StringComparer.Ordinal
            ),
        ];

    private static string Version()
    {
        var program = Assembly.GetEntryAssembly()?.GetName();
        return $"{program?.Name ?? "flame-edge-agent"} {program?.Version?.ToString(3) ?? "unknown"} "
            + $"({RuntimeInformation.RuntimeIdentifier}, {(RuntimeFeature.IsDynamicCodeCompiled ? "just-in-time" : "native")})";
    }
}
