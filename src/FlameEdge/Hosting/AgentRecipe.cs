using System.Globalization;
using FlameEdge.Agent.Configuration;
using FlameEdge.Feeding;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>
/// Builds the configuration of a hosted agent. The layers, lowest first, are the host defaults, <c>FlameEdge:Mqtt</c>, the named file,
/// <c>FlameEdge:Agent</c> and the host's code.
/// </summary>
/// <param name="options">The options that the host's code sets.</param>
internal sealed class AgentRecipe(HostedParts parts, FlameEdgeAgentOptions options) : IStartChecked
{
    private const string Code = "AddAgent";

    public HostedParts Parts => parts;

    public ServiceLife Life { get; } = new(options.Name is { } name ? $"agent '{name}'" : "an agent");

    /// <summary>The readings of the host's code if they go to this agent; otherwise null.</summary>
    public ReadingFeed? Readings => parts.Readings?.Agent == this ? parts.Readings : null;

    /// <summary>Reads the configuration. An embedded broker has an address only after it has started.</summary>
    /// <exception cref="InvalidOperationException">The section <c>FlameEdge:Mqtt</c> cannot be read.</exception>
    public AgentConfiguration Read()
    {
        var file = options.ConfigurationFile is { } path ? ConfigSources.LayersOf(path) : [];
        var secrets = new HostSecrets();
        var host = parts.Configuration.ReadAgent(secrets);
        var code = WithLists(OfCode(secrets), [.. file, host]);
        var mqtt = parts.ReadMqtt();
        var overrides = new HostOverrides
        {
            Datasets = parts.Datasets.All,
            Mqtt = mqtt,
            Secrets = secrets,
        };
        ConfigLayer[] layers = [parts.Configuration.ReadAgentsBroker(mqtt), .. file, host, code];
        var named = new AgentConfiguration(layers, parts.Program.Roles.Kinds, overrides);
        var whole = new AgentConfiguration([Defaults(named.Settings.Name), .. layers], parts.Program.Roles.Kinds, overrides);
        return Readings?.Complete(whole) ?? whole;
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults()
    {
        IReadOnlyList<string> faults = [];
        var engines = parts
            .Engines.CountBy(static engine => engine.Name)
            .Where(static name => name.Value > 1)
            .Select(static name => $"AddEngine has added {name.Value} engines with the name '{name.Key}'; add only one");
        return [.. HostFaults.Of(() => faults = Read().Faults), .. faults, .. engines];
    }

    /// <inheritdoc/>
    public IEnumerable<string> Warnings()
    {
        var mqtt = parts.ReadMqtt();
        (string Key, bool IsUnused)[] settings =
        [
            ("Job", mqtt.Job is not null),
            ("IsVisit", mqtt.IsVisit),
            ("PostsState", !mqtt.PostsState && parts.Configuration.Root["Mqtt:PostsState"] is not null),
        ];
        return settings
            .Where(static setting => setting.IsUnused)
            .Select(static setting => $"{MqttOptions.SectionName}:{setting.Key} has no effect on an agent of a fleet. Remove it.")
            .Concat(OfCode(new()).Problems.Select(static problem => $"A setting has no effect: {problem.Message}"));
    }

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims()
    {
        var settings = Read().Settings;
        return [("the name", settings.Name), ("the state folder", Path.GetFullPath(settings.State))];
    }

    // Leaves one core for the host's own work.
    private static ConfigLayer Defaults(string name) =>
        ConfigLayer.OfHost(
            "host",
            [
                ("state", HostedState.FolderOf(name), "state"),
                ("limits.threads", Math.Max(1, Environment.ProcessorCount - 1).ToString(CultureInfo.InvariantCulture), "limits.threads"),
            ]
        );

    private ConfigLayer OfCode(HostSecrets secrets)
    {
        (string Key, string? Value)[] own =
        [
            ("name", options.Name),
            ("state", options.State),
            ("data", options.Data),
            .. options
                .Settings.Where(setting => !secrets.TryTake(setting.Key, setting.Value, Code))
                .Select(static setting => (setting.Key, (string?)setting.Value)),
        ];
        return ConfigLayer.OfHost(
            "code",
            [.. own.Where(static value => value.Value is not null).Select(static value => (value.Key, value.Value!, Code))]
        ); // The Where call above removes null values.
    }

    // The copy has none of the layer's problems. Programs with monitors may rely on that, so they get a warning instead.
    private ConfigLayer WithLists(ConfigLayer layer, IReadOnlyList<ConfigLayer> below)
    {
        // Only the agent that gets a dataset's readings has its monitor.
        var monitors = parts.Monitors.Where(monitor => Readings is not null || parts.Readings?.Has(monitor.Dataset) != true);
        KeyValuePair<string, ConfigValue>[] lists =
        [
            .. Extended("monitors", "AddMonitor", [.. monitors.Select(MonitorList.ItemOf)]),
            .. Extended("telemetry", "AddReadings", Readings?.Items ?? []),
        ];
        return lists.Length == 0 ? layer : layer.With(lists);

        KeyValuePair<string, ConfigValue>[] Extended(string key, string method, SpecNode[] added)
        {
            var given = below
                .Append(layer)
                .Select(other => other.Values.GetValueOrDefault(key))
                .LastOrDefault(static one => one is not null);
            var list = new SpecSequence(new(method), [.. (given?.Node as SpecSequence)?.Items ?? [], .. added]);
            return added.Length == 0 ? [] : [new(key, new(list, "code", method))];
        }
    }
}
