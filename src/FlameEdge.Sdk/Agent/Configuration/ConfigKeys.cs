using System.Globalization;
using System.Net;
using System.Text;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt;
using FlameEdge.Topology.Reading;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Configuration;

/// <summary>Every key of an agent's configuration. docs/reference/configuration.md is generated from this list.</summary>
internal static class ConfigKeys
{
    private const int LongestLabel = 64;
    private const int LongestHost = 255;

    /// <summary>The keys in the order of the documentation.</summary>
    public static IReadOnlyList<ConfigKey> All { get; } =
    [
        new("name", "the machine's name", "name of the agent", (_, node, to) =>
            Text(node, SafeName.IsSafe, "1 to 36 of a-z, 0-9 and dashes", value => to.Name = value)
        ),
        new("prefix", "flameedge", "first level of every topic of FlameEdge", (_, node, to) =>
            Text(node, SafeName.IsSafe, "1 to 36 of a-z, 0-9 and dashes", value => to.Prefix = value)
        ),
        new("broker.url", "mqtt://localhost:1883", "address of the broker, or several of a cluster with commas", (_, node, to) =>
            Url(node, to)
        ),
        new(
            "broker.cluster",
            "false",
            "true if the one address is a load balancer in front of a cluster; several addresses always mean a cluster",
            (_, node, to) => Word(node, ["true", "false"], value => to.Broker.IsBalanced = value == "true")
        ),
        new("broker.user", "the agent's name, if there is a password", "user name at the broker", (_, node, to) =>
            Text(node, value => to.Broker.User = value)
        ),
        new("broker.passwordFile", "none", "file whose first line is the password", (_, node, to) =>
            File(node, value => to.Broker.PasswordFile = value)
        ),
        new(
            "broker.caFile",
            "those of the system",
            "PEM file with the authorities that may have issued the broker's certificate",
            (_, node, to) => File(node, value => to.Broker.CaFile = value)
        ),
        new("broker.certificateFile", "none", "PEM file with the agent's own certificate", (_, node, to) =>
            File(node, value => to.Broker.CertificateFile = value)
        ),
        new("broker.keyFile", "none", "PEM file with the private key of that certificate", (_, node, to) =>
            File(node, value => to.Broker.KeyFile = value)
        ),
        new("broker.protocol", "auto", "version of MQTT; auto takes 5, or 3.1.1 if the broker does not know 5", (_, node, to) =>
            Word(node, ["auto", "5", "3.1.1"], value => to.Broker.Protocol = value)
        ),
        new(
            "broker.profile",
            "a broker that follows the standard",
            "file that describes what the broker can do, written by 'flame-edge broker probe'",
            (_, node, to) => File(node, value => to.Broker.Profile = value)
        ),
        new(
            "broker.keepAliveSeconds",
            "the profile's, or 10; 4 in a cluster unless metered",
            "seconds of silence after which the agent asks whether the broker is still there",
            (_, node, to) => Whole(node, 1, 65535, value => to.Broker.KeepAliveSeconds = (int)value)
        ),
        new(
            "broker.sessionExpirySeconds",
            "the broker profile's, or 3600",
            "seconds for which the broker keeps messages for an agent that is away",
            (_, node, to) => Whole(node, 0, 30 * 24 * 3600, value => to.Broker.SessionExpirySeconds = (int)value)
        ),
        new(
            "peer.listen",
            "the address that the agent uses towards the broker",
            "address on which the agent accepts connections of other agents, for channels with the backend tcp",
            Listen
        ),
        new("peer.announce", "the address of peer.listen", "host, or host:port, at which other agents reach this one", (_, node, to) =>
            Text(
                node,
                value => value.Length <= LongestHost && !value.Any(char.IsWhiteSpace),
                "a host, or host:port",
                value => to.Peer.Announce = value
            )
        ),
        new("peer.ports", "any free port", "port, or range of ports, for these connections", Ports),
        new("profile", "none", "firmware profile with the limits of a gateway class: a file, or the name of a class", (_, node, to) =>
            Text(node, value => to.Profile = value)
        ),
        new("state", "/var/lib/flameedge", "folder where the agent keeps its state, its jobs and their results", (_, node, to) =>
            File(node, value => to.State = value)
        ),
        new("data", "the folder data in the state folder", "folder that jobs may read; they may read no other", (_, node, to) =>
            File(node, value => to.Data = value)
        ),
        new("labels.*", "none", "labels that jobs can ask for, such as labels.site", Label) { IsRemote = true },
        new("datasets", "none", "datasets on this gateway, written as in a job file", (_, node, to) => Datasets(node, to))
        {
            IsRemote = true,
            IsTree = true,
        },
        new("limits.memoryBytes", "the gateway's", "memory for the agent with all its workers", (_, node, to) =>
            Whole(node, 1 << 20, 1L << 50, value => to.Limits = to.Limits with { MemoryBytes = value })
        )
        {
            IsRemote = true,
        },
        new("limits.storageBytes", "the gateway's", "disk space for state and data", (_, node, to) =>
            Whole(node, 1 << 20, 1L << 50, value => to.Limits = to.Limits with { StorageBytes = value })
        )
        {
            IsRemote = true,
        },
        new("limits.threads", "the gateway's cores", "processor threads for training", (_, node, to) =>
            Whole(node, 1, 1024, value => to.Limits = to.Limits with { Threads = (int)value })
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("limits.largestBatch", "none", "most rows in a training step", (_, node, to) =>
            Whole(node, 1, 1 << 20, value => to.Limits = to.Limits with { LargestBatch = (int)value })
        )
        {
            IsRemote = true,
        },
        new("limits.largestPacketBytes", "the broker's", "largest MQTT packet", (_, node, to) =>
            Whole(node, 4096, 1 << 28, value => to.Limits = to.Limits with { LargestPacketBytes = (int)value })
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("limits.windowBytes", "none", "upper limit for the unconfirmed bytes of a transfer", (_, node, to) =>
            Whole(node, 4096, 1 << 30, value => to.Limits = to.Limits with { WindowBytes = (int)value })
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new(
            "limits.dailyBytes",
            "none",
            "bytes a day that the agent sends and receives, over the broker and to other agents",
            (_, node, to) => Whole(node, 1, 1L << 50, value => to.Limits = to.Limits with { DailyBytes = value })
        )
        {
            IsRemote = true,
        },
        new(
            "limits.isMetered",
            "false",
            "true if traffic costs money: fewer messages about sensors, and no work that would exceed dailyBytes",
            (_, node, to) => Word(node, ["true", "false"], value => to.Limits = to.Limits with { IsMetered = value == "true" })
        )
        {
            IsRemote = true,
        },
        new("limits.power", "none", "power supply of the gateway", (_, node, to) =>
            Word(node, ["mains", "battery", "solar"], value => to.Limits = to.Limits with { Power = value })
        )
        {
            IsRemote = true,
        },
        new(
            "limits.leastBatteryPercent",
            "none",
            "charge below which training waits while the gateway runs on its battery",
            (_, node, to) => Whole(node, 1, 100, value => to.Limits = to.Limits with { LeastBatteryPercent = (int)value })
        )
        {
            IsRemote = true,
        },
        new("limits.trainingWindows", "always", "times of day at which training is allowed, by the gateway's clock", (_, node, to) =>
            Windows(node, to)
        )
        {
            IsRemote = true,
            IsTree = true,
        },
        new("limits.temperatureLimitCelsius", "none", "temperature of the processor above which training waits", (_, node, to) =>
            Whole(node, 20, 150, value => to.Limits = to.Limits with { TemperatureLimitCelsius = (int)value })
        )
        {
            IsRemote = true,
        },
        new("limits.workers", "none", "maximum number of workers at the same time", (_, node, to) =>
            Whole(node, 1, 100_000, value => to.Limits = to.Limits with { Workers = (int)value })
        )
        {
            IsRemote = true,
        },
        new(
            "transfer.windowBytes",
            "the profile's, or the transport's",
            "bytes of a transfer that are on their way at the same time",
            (_, node, to) => Whole(node, 4096, 1 << 30, value => to.Transfer.WindowBytes = (int)value)
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("transfer.chunkBytes", "the transport's", "bytes in one piece of a transfer", (_, node, to) =>
            Whole(node, 512, 1 << 24, value => to.Transfer.ChunkBytes = (int)value)
        )
        {
            IsRemote = true,
            NeedsRestart = true,
        },
        new("telemetry", "none", "sensor topics that the agent collects, and the rows that it makes of them", (_, node, to) =>
            Telemetry(node, to)
        )
        {
            IsRemote = true,
            IsTree = true,
        },
        new("monitors", "none", "sensors that the agent watches, and what raises an alarm", (_, node, to) => Monitors(node, to))
        {
            IsRemote = true,
            IsTree = true,
        },
        new(NotifyKey.Name, "none", "webhooks that get a message when an alarm begins or ends", NotifyKey.Apply) { IsTree = true },
        new(HeartbeatKey.Name, "none", "an outside service that the agent calls while it watches", HeartbeatKey.Apply) { IsTree = true },
        new("logLevel", "information", "lowest level of the messages in the log", (_, node, to) =>
            Word(node, ["debug", "information", "warning", "error"], value => to.LogLevel = Enum.Parse<LogLevel>(value, ignoreCase: true))
        )
        {
            IsRemote = true,
        },
        new("policy", "none", "policy file of the gateway's owner, which can only restrict", (_, node, to) =>
            File(node, value => to.Policy = value)
        ),
    ];

    /// <summary>The key that matches a path, or null if there is none.</summary>
    public static ConfigKey? Find(string path) => All.FirstOrDefault(key => key.Is(path));

    /// <summary>Returns " (did you mean 'x'?)" if a key has a similar name, otherwise an empty string.</summary>
    public static string Hint(string path) =>
        NearestName.Of(path, All.Select(key => key.Path)) is { } nearest ? $" (did you mean '{nearest}'?)" : string.Empty;

    private static string? Text(SpecNode node, Action<string> set) => Text(node, static value => value.Length > 0, "a text", set);

    private static string? Text(SpecNode node, Func<string, bool> isFit, string wanted, Action<string> set)
    {
        if (node is not SpecScalar { IsNull: false } scalar || !isFit(scalar.Text))
        {
            return Wrong(node, wanted);
        }

        set(scalar.Text);
        return null;
    }

    /// <summary>Accepts one of the given words, ignoring case.</summary>
    private static string? Word(SpecNode node, string[] words, Action<string> set) =>
        Text(
            node,
            value => words.Contains(value, StringComparer.OrdinalIgnoreCase),
            $"{string.Join(", ", words[..^1])} or {words[^1]}",
            value => set(value.ToLowerInvariant())
        );

    private static string? File(SpecNode node, Action<string> set) =>
        Text(
            node,
            static value => value.Length > 0 && !value.Contains('\0', StringComparison.Ordinal),
            "a path",
            value => set(HomeFolder.Resolve(value))
        );

    private static string? Whole(SpecNode node, long min, long max, Action<long> set)
    {
        if (
            node is not SpecScalar scalar
            || !decimal.TryParse(scalar.Text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
            || !decimal.IsInteger(value)
            || value < min
            || value > max
        )
        {
            return Wrong(node, string.Create(CultureInfo.InvariantCulture, $"a whole number from {min} to {max}"));
        }

        set((long)value);
        return null;
    }

    private static string? Url(SpecNode node, AgentSettings to)
    {
        if (node is not SpecScalar scalar || !BrokerList.TryParse(scalar.Text, out var url))
        {
            var given = node is SpecScalar address ? $"'{BrokerAddress.Shown(address.Text)}'" : node.Kind;
            return $"is {given}, but must be {BrokerList.Form}; the password belongs in a file (broker.passwordFile)";
        }

        if (url.Fault is null)
        {
            to.Broker.Url = url;
        }

        return url.Fault;
    }

    private static string? Listen(string path, SpecNode node, AgentSettings to)
    {
        if (node is not SpecScalar scalar || !IPAddress.TryParse(scalar.Text, out var address))
        {
            return Wrong(node, "an address, such as 0.0.0.0 for all");
        }

        to.Peer.Listen = address;
        return null;
    }

    private static string? Ports(string path, SpecNode node, AgentSettings to)
    {
        var ends = node is SpecScalar scalar ? scalar.Text.Split('-') : [];
        if (
            ends.Length is not (1 or 2)
            || !ushort.TryParse(ends[0], NumberStyles.None, CultureInfo.InvariantCulture, out var first)
            || !ushort.TryParse(ends[^1], NumberStyles.None, CultureInfo.InvariantCulture, out var last)
            || first == 0
            || last < first
        )
        {
            return Wrong(node, "a port from 1 to 65535, or a range such as 47000-47009");
        }

        to.Peer.FirstPort = first;
        to.Peer.LastPort = last;
        return null;
    }

    private static string? Label(string path, SpecNode node, AgentSettings to)
    {
        var name = path["labels.".Length..];
        if (name.Length > LongestLabel || node is not SpecScalar { IsNull: false, Text.Length: <= LongestLabel } value)
        {
            return Wrong(node, $"a text of at most {LongestLabel} characters (the same limit applies to its name)");
        }

        to.Labels[name] = value.Text;
        return null;
    }

    private static string? Datasets(SpecNode node, AgentSettings to)
    {
        if (node is not SpecSequence list)
        {
            return Wrong(node, "a list of datasets, written as in job files");
        }

        var found = new SpecProblems();
        var datasets = DatasetDeclarations.Read(list, to.DataFolder, found, to.Kinds);
        if (!found.IsEmpty)
        {
            return found.All[0].Message;
        }

        to.Datasets = datasets;
        return null;
    }

    private static string? Windows(SpecNode node, AgentSettings to)
    {
        if (node is not SpecSequence list || !list.Items.All(item => item is SpecScalar scalar && IsWindow(scalar.Text)))
        {
            return Wrong(node, "a list of times such as [\"22:00-06:00\"]");
        }

        to.Limits = to.Limits with { TrainingWindows = [.. list.Items.Select(item => ((SpecScalar)item).Text)] };
        return null;
    }

    private static bool IsWindow(string text) =>
        text.Split('-') is [var from, var to]
        && TimeOnly.TryParseExact(from, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out _)
        && TimeOnly.TryParseExact(to, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out _);

    private static string? Telemetry(SpecNode node, AgentSettings to)
    {
        if (node is SpecScalar)
        {
            return Wrong(node, "a list of sensors");
        }

        to.Telemetry = TelemetryReading.Read(Encoding.UTF8.GetBytes(ConfigText.Json(node)));
        return null;
    }

    private static string? Monitors(SpecNode node, AgentSettings to)
    {
        if (node is SpecScalar)
        {
            return Wrong(node, "a list of monitors");
        }

        to.Monitors = MonitorReading.Read(Encoding.UTF8.GetBytes(ConfigText.Json(node)));
        return null;
    }

    private static string Wrong(SpecNode node, string wanted) => $"is {node.Kind}, but must be {wanted}";
}
