using System.Globalization;
using System.Net;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Configuration;

/// <summary>Every key of an agent's configuration. docs/reference/configuration.md is generated from this list.</summary>
internal static class ConfigKeys
{
    private const int LongestLabel = 64;
    private const int LongestHost = 255;
    private const string Name = "1 to 36 of a-z, 0-9 and dashes";

    /// <summary>The keys in the order of the documentation.</summary>
    public static IReadOnlyList<ConfigKey> All { get; } =
    [
        new("name", "the machine's name", "name of the agent", (value, to) => to.Name = value.Text(Name, SafeName.IsSafe) ?? to.Name),
        new("prefix", "flameedge", "first level of every topic of FlameEdge", (value, to) =>
            to.Prefix = value.Text(Name, SafeName.IsSafe) ?? to.Prefix
        ),
        new("broker.url", "mqtt://localhost:1883", "address of the broker, or several of a cluster with commas", (value, to) =>
            to.Broker.Url = Url(value, "broker") ?? to.Broker.Url
        ),
        new(
            "broker.cluster",
            "false",
            "true if the one address is a load balancer in front of a cluster; several addresses always mean a cluster",
            (value, to) => to.Broker.IsBalanced = value.Flag() ?? false
        ),
        new("broker.user", "the agent's name, if there is a password", "user name at the broker", (value, to) =>
            to.Broker.User = value.Text(isFit: static text => text.Length > 0)
        ),
        new("broker.passwordFile", "none", "file whose first line is the password", (value, to) => to.Broker.PasswordFile = File(value)),
        new(
            "broker.caFile",
            "those of the system",
            "PEM file with the authorities that may have issued the broker's certificate",
            (value, to) => to.Broker.CaFile = File(value)
        ),
        new("broker.certificateFile", "none", "PEM file with the agent's own certificate", (value, to) =>
            to.Broker.CertificateFile = File(value)
        ),
        new("broker.keyFile", "none", "PEM file with the private key of that certificate", (value, to) => to.Broker.KeyFile = File(value)),
        new("broker.protocol", "auto", "version of MQTT; auto takes 5, or 3.1.1 if the broker does not know 5", (value, to) =>
            to.Broker.Protocol = value.OneOf(["auto", "5", "3.1.1"]) ?? to.Broker.Protocol
        ),
        new(
            "broker.profile",
            "a broker that follows the standard",
            "file that describes what the broker can do, written by 'flame-edge broker probe'",
            (value, to) => to.Broker.Profile = File(value)
        ),
        new(
            "broker.keepAliveSeconds",
            "the profile's, or 10; 4 in a cluster unless metered",
            "seconds of silence after which the agent asks whether the broker is still there",
            (value, to) => to.Broker.KeepAliveSeconds = value.Whole(1, 65535)
        ),
        new(
            "broker.sessionExpirySeconds",
            "the broker profile's, or 3600",
            "seconds for which the broker keeps messages for an agent that is away",
            (value, to) => to.Broker.SessionExpirySeconds = value.Whole(0, 30 * 24 * 3600)
        ),
        .. SensorBrokerKeys.All,
        new(
            "peer.listen",
            "the address that the agent uses towards the broker",
            "address on which the agent accepts connections of other agents, for channels with the backend tcp",
            Listen
        ),
        new("peer.announce", "the address of peer.listen", "host, or host:port, at which other agents reach this one", (value, to) =>
            to.Peer.Announce = value.Text("a host, or host:port", static host => host.Length <= LongestHost && !host.Any(char.IsWhiteSpace))
        ),
        new("peer.ports", "any free port", "port, or range of ports, for these connections", Ports),
        new("profile", "none", "firmware profile with the limits of a gateway class: a file, or the name of a class", (value, to) =>
            to.Profile = value.Text(isFit: static text => text.Length > 0)
        ),
        new("state", DefaultPlaces.Here.State, "folder where the agent keeps its state, its jobs and their results", (value, to) =>
            to.State = File(value) ?? to.State
        ),
        new("data", "the folder data in the state folder", "folder that jobs may read; they may read no other", (value, to) =>
            to.Data = File(value)
        ),
        new("labels.*", "none", "tags that jobs can ask for, such as labels.site", Label) { IsRemote = true },
        new("datasets", "none", "datasets on this gateway, written as in a job file", Datasets) { IsRemote = true, IsTree = true },
        new(TrainersKey.Name, "none", "training scripts that jobs of kind own can name, each with a name and a command", TrainersKey.Read)
        {
            IsTree = true,
        },
        new("limits.memoryBytes", "the gateway's", "memory for the agent with all its workers", (value, to) =>
            to.Limits = to.Limits with { MemoryBytes = value.Bytes(1 << 20) }
        )
        {
            IsRemote = true,
        },
        new("limits.storageBytes", "the gateway's", "disk space for state and data", (value, to) =>
            to.Limits = to.Limits with { StorageBytes = value.Bytes(1 << 20) }
        )
        {
            IsRemote = true,
        },
        new("limits.threads", "the gateway's cores", "processor threads for training", (value, to) =>
            to.Limits = to.Limits with { Threads = value.Whole(1, 1024) }
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("limits.largestBatch", "none", "most rows in a training step", (value, to) =>
            to.Limits = to.Limits with { LargestBatch = value.Whole(1, 1 << 20) }
        )
        {
            IsRemote = true,
        },
        new("limits.largestPacketBytes", "the broker's", "largest MQTT packet", (value, to) =>
            to.Limits = to.Limits with { LargestPacketBytes = (int?)value.Bytes(4096, 1 << 28) }
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("limits.windowBytes", "none", "upper limit for the unconfirmed bytes of a transfer", (value, to) =>
            to.Limits = to.Limits with { WindowBytes = (int?)value.Bytes(4096, 1 << 30) }
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new(
            "limits.dailyBytes",
            "none",
            "bytes a day that the agent sends and receives, over the broker and to other agents",
            (value, to) => to.Limits = to.Limits with { DailyBytes = value.Bytes(1) }
        )
        {
            IsRemote = true,
        },
        new(
            "limits.isMetered",
            "false",
            "true if traffic costs money: fewer messages about sensors, and no work that would exceed dailyBytes",
            (value, to) => to.Limits = to.Limits with { IsMetered = value.Flag() }
        )
        {
            IsRemote = true,
        },
        new("limits.power", "none", "power supply of the gateway", (value, to) =>
            to.Limits = to.Limits with { Power = value.OneOf(["mains", "battery", "solar"]) }
        )
        {
            IsRemote = true,
        },
        new("limits.leastBatteryPercent", "none", "charge below which training waits while the gateway runs on its battery", (value, to) =>
            to.Limits = to.Limits with { LeastBatteryPercent = value.Whole(1, 100) }
        )
        {
            IsRemote = true,
        },
        new("limits.trainingWindows", "always", "times of day at which training is allowed, by the gateway's clock", Windows)
        {
            IsRemote = true,
            IsTree = true,
        },
        new("limits.temperatureLimitCelsius", "none", "temperature of the processor above which training waits", (value, to) =>
            to.Limits = to.Limits with { TemperatureLimitCelsius = value.Whole(20, 150) }
        )
        {
            IsRemote = true,
        },
        new("limits.workers", "none", "maximum number of workers at the same time", (value, to) =>
            to.Limits = to.Limits with { Workers = value.Whole(1, 100_000) }
        )
        {
            IsRemote = true,
        },
        new(
            "transfer.windowBytes",
            "the profile's, or the transport's",
            "bytes of a transfer that are on their way at the same time",
            (value, to) => to.Transfer.WindowBytes = (int?)value.Bytes(4096, 1 << 30)
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("transfer.chunkBytes", "the transport's", "bytes in one piece of a transfer", (value, to) =>
            to.Transfer.ChunkBytes = (int?)value.Bytes(512, 1 << 24)
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("telemetry", "none", "sensor topics that the agent collects, and the rows that it makes of them", Telemetry)
        {
            IsRemote = true,
            IsTree = true,
        },
        new("monitors", "none", "sensors that the agent watches, and what raises an alarm", Monitors) { IsRemote = true, IsTree = true },
        new(NotifyKey.Name, "none", "webhooks that get a message when an alarm begins or ends", NotifyKey.Read)
        {
            IsTree = true,
            IsSecret = true,
        },
        new(PageUrlKey.Name, "none", "address at which people open the dashboard, for a link in each notification", PageUrlKey.Read)
        {
            IsSecret = true,
        },
        new(HeartbeatKey.Name, "none", "an outside service that the agent calls while it watches", HeartbeatKey.Read)
        {
            IsTree = true,
            IsSecret = true,
        },
        new("logLevel", "information", "lowest level of the messages in the log", (value, to) =>
            to.LogLevel = Enum.Parse<LogLevel>(value.OneOf(["debug", "information", "warning", "error"]) ?? "information", ignoreCase: true)
        )
        {
            IsRemote = true,
        },
        new("policy", "none", "policy file of the gateway's owner, which no message can change", (value, to) => to.Policy = File(value)),
    ];

    /// <summary>The key that matches a path, or null if there is none.</summary>
    public static ConfigKey? Find(string path) => All.FirstOrDefault(key => key.Is(path));

    /// <summary>Returns " (did you mean 'x'?)" if a key has a similar name, otherwise an empty string.</summary>
    public static string Hint(string path) =>
        NearestName.Of(path, All.Select(key => key.Path)) is { } nearest ? $" (did you mean '{nearest}'?)" : string.Empty;

    /// <summary>Reads a path; null if it is refused.</summary>
    public static string? File(FieldValue value) =>
        value.Text("a path", static path => path.Length > 0 && !path.Contains('\0', StringComparison.Ordinal)) is { } file
            ? HomeFolder.Resolve(file)
            : null;

    /// <summary>Reads the addresses below the key <paramref name="broker"/>; null if they are refused.</summary>
    public static BrokerList? Url(FieldValue value, string broker)
    {
        if (value.Node is not SpecScalar scalar || !BrokerList.TryParse(scalar.Text, out var url))
        {
            var shown = value.Node is SpecScalar address ? new SpecScalar(address.Position, BrokerAddress.Shown(address.Text)) : value.Node;
            value.Owner.Wrong(shown, value.Key, $"{BrokerList.Form}; the password belongs in a file ({broker}.passwordFile)");
        }
        else if (url.Fault is { } fault)
        {
            value.Owner.Report(scalar, value.Key, $"{value.Key} {fault}");
        }
        else
        {
            return url;
        }

        return null;
    }

    private static void Listen(FieldValue value, AgentSettings to) =>
        to.Peer.Listen = IPAddress.TryParse((value.Node as SpecScalar)?.Text, out var address)
            ? address
            : value.Refuse<IPAddress>("an address, such as 0.0.0.0 for all");

    private static void Ports(FieldValue value, AgentSettings to)
    {
        if (PortRange.Read((value.Node as SpecScalar)?.Text) is not var (first, last))
        {
            value.Refuse(PortRange.Form);
            return;
        }

        to.Peer.FirstPort = first;
        to.Peer.LastPort = last;
    }

    private static void Label(FieldValue value, AgentSettings to)
    {
        var name = value.Key["labels.".Length..];
        var wanted = $"a text of at most {LongestLabel} characters (the same limit applies to its name)";
        if (value.Text(wanted, text => Math.Max(name.Length, text.Length) <= LongestLabel) is { } label)
        {
            to.Labels[name] = label;
        }
    }

    private static void Datasets(FieldValue value, AgentSettings to)
    {
        var problems = value.Owner.Problems;
        if (value.Node is not SpecSequence list)
        {
            value.Refuse("a list of datasets, written as in job files");
        }
        else if (DatasetDeclarations.Read(list, to.DataFolder, problems, to.Kinds) is var datasets && problems.IsEmpty)
        {
            to.Datasets = datasets;
        }
    }

    private static void Windows(FieldValue value, AgentSettings to)
    {
        var windows = value.Texts("""["22:00-06:00"]""", static item => item.Text("times of day such as \"22:00-06:00\"", IsWindow));
        if (windows is not null && value.Owner.Problems.IsEmpty)
        {
            to.Limits = to.Limits with { TrainingWindows = windows };
        }
    }

    private static bool IsWindow(string text) =>
        text.Split('-') is [var from, var to]
        && TimeOnly.TryParseExact(from, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out _)
        && TimeOnly.TryParseExact(to, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out _);

    private static void Telemetry(FieldValue value, AgentSettings to) =>
        to.Telemetry =
            value.Node is SpecScalar
                ? value.Refuse<TelemetryReading>("a list of sensors") ?? to.Telemetry
                : TelemetryReading.Read(value.Node);

    private static void Monitors(FieldValue value, AgentSettings to) =>
        to.Monitors =
            value.Node is SpecScalar ? value.Refuse<MonitorReading>("a list of monitors") ?? to.Monitors : MonitorReading.Read(value.Node);
}
