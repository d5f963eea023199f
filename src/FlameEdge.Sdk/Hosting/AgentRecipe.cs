using System.Globalization;
using FlameEdge.Agent.Configuration;
using FlameEdge.Live.Settings;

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

    /// <summary>Reads the configuration. An embedded broker has an address only after it has started.</summary>
    /// <exception cref="InvalidOperationException">The section <c>FlameEdge:Mqtt</c> cannot be read.</exception>
    public AgentConfiguration Read()
    {
        var file = options.ConfigurationFile is { } path ? ConfigSources.LayersOf(path) : [];
        var host = parts.Configuration.ReadAgent();
        var code = OfCode([.. file, host]);
        var overrides = new HostOverrides { Datasets = parts.Datasets.All };
        ConfigLayer[] layers = [parts.Configuration.ReadAgentsBroker(parts.ReadMqtt()), .. file, host, code];
        var named = new AgentConfiguration(layers, parts.Program.Roles.Kinds, overrides);
        return new AgentConfiguration([Defaults(named.Settings.Name), .. layers], parts.Program.Roles.Kinds, overrides);
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults()
    {
        IReadOnlyList<string> faults = [];
        return [.. HostFaults.Of(() => faults = Read().Faults), .. faults];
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

    private ConfigLayer OfCode(IReadOnlyList<ConfigLayer> below)
    {
        (string Key, string? Value)[] own =
        [
            ("name", options.Name),
            ("state", options.State),
            ("data", options.Data),
            .. options.Settings.Select(static setting => (setting.Key, (string?)setting.Value)),
        ];
        var layer = ConfigLayer.OfHost(
            "code",
            [.. own.Where(static value => value.Value is not null).Select(static value => (value.Key, value.Value!, Code))]
        ); // The Where call above removes null values.
        return parts.Monitors.Count == 0
            ? layer
            : layer.With([
                new(
                    "monitors",
                    MonitorList.With(
                        below
                            .Append(layer)
                            .Select(static other => other.Values.GetValueOrDefault("monitors"))
                            .LastOrDefault(static value => value is not null),
                        parts.Monitors
                    )
                ),
            ]);
    }
}
