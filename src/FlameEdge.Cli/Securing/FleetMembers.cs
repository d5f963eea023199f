using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Securing;

/// <summary>The file <c>members.json</c> of a fleet's folder: sensors, people and filters, which every later command keeps.</summary>
internal sealed record FleetMembers
{
    public const string FileName = "members.json";

    /// <summary>People and dashboards.</summary>
    public IReadOnlyList<string> People
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Each sensor with the filters of its topics.</summary>
    public IReadOnlyDictionary<string, string[]> Sensors
    {
        get;
        init => field = value ?? NoSensors;
    } = NoSensors;

    /// <summary>The topic filters that the agents may read.</summary>
    public IReadOnlyList<string> Telemetry
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>The Sparkplug command topics that the agents may write; null for none.</summary>
    public IReadOnlyList<string>? Rebirth
    {
        get;
        init => field = value is [] ? null : value;
    }

    /// <summary>The address at which sensors log in; null before the first sensor is added.</summary>
    public Uri? SensorBroker { get; init; }

    /// <summary>The discovery prefix of Home Assistant; null for the usual one.</summary>
    public string? Discovery { get; init; }

    private static Dictionary<string, string[]> NoSensors => new(StringComparer.Ordinal);

    /// <summary>The members of a fleet's folder, without those whose certificate was retired.</summary>
    /// <exception cref="TopologyException">The file cannot be read.</exception>
    public static FleetMembers Read(string folder)
    {
        var file = Path.Combine(folder, FileName);
        var identity = Path.Combine(folder, "identity");
        if (!File.Exists(file))
        {
            return new();
        }

        var members = Parse(file);
        var authority = File.Exists(Path.Combine(identity, "ca.key")) ? PrivateAuthority.Open(identity, TimeProvider.System) : null;
        return members.Without([.. members.People.Concat(members.Sensors.Keys).Where(name => authority?.IsRetired(name) == true)]);
    }

    /// <summary>Adds the named members. If a sensor is named with topics, they replace its former topics.</summary>
    public FleetMembers With(FleetMembers named) =>
        new()
        {
            People = [.. People.Union(named.People, StringComparer.Ordinal)],
            Sensors = Sensors
                .Concat(named.Sensors)
                .GroupBy(static sensor => sensor.Key, static sensor => sensor.Value, StringComparer.Ordinal)
                .ToDictionary(
                    static same => same.Key,
                    static same => same.LastOrDefault(static topics => topics.Length > 0, []),
                    StringComparer.Ordinal
                ),
            Telemetry = [.. Telemetry.Union(named.Telemetry, StringComparer.Ordinal)],
            Rebirth = [.. (Rebirth ?? []).Union(named.Rebirth ?? [], StringComparer.Ordinal)],
            SensorBroker = named.SensorBroker ?? SensorBroker,
            Discovery = named.Discovery ?? Discovery,
        };

    /// <summary>The members without these sensors, people and filters.</summary>
    public FleetMembers Without(IReadOnlyList<string> items) =>
        this with
        {
            People = [.. People.Except(items, StringComparer.Ordinal)],
            Sensors = Sensors.Where(sensor => !items.Contains(sensor.Key)).ToDictionary(StringComparer.Ordinal),
            Telemetry = [.. Telemetry.Except(items, StringComparer.Ordinal)],
            Rebirth = [.. (Rebirth ?? []).Except(items, StringComparer.Ordinal)],
        };

    /// <summary>All sensors, people and filters.</summary>
    public IReadOnlyList<string> Items() => [.. Sensors.Keys, .. People, .. Telemetry, .. Rebirth ?? []];

    /// <summary>The rights of a request's programs and of these members.</summary>
    /// <exception cref="TopologyException">A name or a filter is not valid.</exception>
    public AccessList RightsWith(AccessRequest programs) =>
        AccessRules.For(
            programs with
            {
                People = [.. People.Select(static name => new AgentId(name))],
                Sensors = Sensors,
                Telemetry = Telemetry,
                Rebirth = Rebirth ?? [],
                Discovery = Discovery ?? programs.Discovery,
            }
        );

    /// <summary>A line for each sensor whose messages would reach no agent.</summary>
    public IEnumerable<string> Warnings(AccessList rights, IEnumerable<AgentId> agents)
    {
        var read = agents.SelectMany(agent => rights.Find(agent.Value)?.Read ?? []).ToHashSet(StringComparer.Ordinal);
        return rights
            .Users.Where(user => Sensors.ContainsKey(user.User))
            .Where(sensor => !sensor.Write.Any(topics => read.Any(filter => Topology.TopicFilter.Overlap(filter, topics))))
            .Select(static sensor => $"no agent may read what {sensor.User} sends; allow it with --telemetry '{sensor.Write[0]}'");
    }

    /// <summary>Stores the members. A fleet that never had any gets no file.</summary>
    public void Write(string folder)
    {
        var file = Path.Combine(folder, FileName);
        if (Items().Count > 0 || Discovery is not null || SensorBroker is not null || File.Exists(file))
        {
            var text = JsonSerializer.Serialize(this, MembersJson.Readable.FleetMembers);
            IdentityFolder.Put(file, text, UnixFileMode.UserRead | UnixFileMode.UserWrite, overwrite: true);
        }
    }

    private static FleetMembers Parse(string file)
    {
        try
        {
            var text = JsonFile.ReadStrict(file);
            JsonKeys.RequireKnown(text, MembersJson.Default.FleetMembers);
            var members = JsonKeys.Read(text, MembersJson.Default.FleetMembers);
            return members is null
                || members.Items().Any(static item => item is null)
                || members.Sensors.Values.Any(static topics => topics is null || topics.Any(static topic => topic is null))
                    ? throw new JsonException("it holds null in place of a name or a filter")
                : members.SensorBroker is { IsAbsoluteUri: false } ? throw new JsonException("sensorBroker is not an address")
                : members;
        }
        catch (Exception error) when (error is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new TopologyException(
                $"{file} cannot be read: {error.Message.TrimEnd('.')}. Correct it, or restore it from a backup",
                error
            );
        }
    }
}
