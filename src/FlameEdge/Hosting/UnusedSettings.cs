using System.Reflection;
using FlameEdge.CurrentModels;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Hosting;

/// <summary>
/// Finds the settings of a host that have no effect. They are no errors, because several programs may share one configuration.
/// </summary>
internal static class UnusedSettings
{
    // The binder ignores a value in place of these sections.
    private static readonly string[] s_sections =
    [
        "Mqtt",
        "Mqtt:Transfer",
        "Mqtt:Direct",
        "Mqtt:Presence",
        "Mqtt:OtherBrokers",
        "Agent",
        "Controller",
        "Broker",
        "Models",
        "Client",
        "Client:Mqtt",
        "Client:Mqtt:Transfer",
        "Client:Mqtt:Direct",
        "Client:Mqtt:Presence",
        "Client:Mqtt:OtherBrokers",
    ];

    private static readonly (string Key, string Why)[] s_notOfClient =
    [
        ("StartTimeout", "a client waits as long as Client:Timeout"),
        ("SessionExpiry", "a client leaves no session at the broker"),
        ("IsVisit", "a client always is a visit"),
    ];

    /// <summary>One sentence for each such setting, with its key.</summary>
    public static IEnumerable<string> Of(HostedParts parts)
    {
        var root = parts.Configuration.Root;
        return
        [
            .. OfSections(root, parts),
            .. OfValues(root),
            .. OfHiddenKeys(root),
            .. MqttLimits.Warnings(root),
            .. OfClient(root, parts),
            .. OfCode(parts),
        ];
    }

    private static bool Has<T>(HostedParts parts) => parts.Checked.OfType<T>().Any();

    private static IEnumerable<string> OfSections(IConfigurationSection root, HostedParts parts)
    {
        var sections = new Dictionary<string, (bool IsRead, string Method)>(StringComparer.OrdinalIgnoreCase)
        {
            ["Mqtt"] = (
                parts.Checked.Exists(static service => service is AgentRecipe or ControllerRecipe or ClientRecipe),
                "AddAgent, AddController or AddClient"
            ),
            ["Agent"] = (Has<AgentRecipe>(parts), "AddAgent"),
            ["Controller"] = (Has<ControllerRecipe>(parts), "AddController"),
            ["Broker"] = (Has<HostedBroker>(parts), "AddBroker"),
            ["Client"] = (Has<ClientRecipe>(parts), "AddClient"),
            ["Models"] = (Has<ModelRecipe>(parts), "AddModel"),
        };
        foreach (var section in root.GetChildren())
        {
            if (!sections.TryGetValue(section.Key, out var known))
            {
                yield return $"{section.Path} has no effect, because FlameEdge has no such section. "
                    + (
                        NearestName.Of(section.Key, sections.Keys) is { } nearest
                            ? $"Did you mean '{nearest}'?"
                            : $"Use {string.Join(", ", sections.Keys)}."
                    );
            }
            else if (!known.IsRead && section.GetChildren().Any())
            {
                yield return $"{section.Path} has no effect, because this host does not call {known.Method}.";
            }
        }
    }

    private static IEnumerable<string> OfValues(IConfigurationSection root) =>
        from key in s_sections
        where !string.IsNullOrEmpty(root[key])
        select $"The value of {root.Path}:{key} has no effect, because this is a section. "
            + (key == "Broker" ? $"A broker's address belongs in {root.Path}:Mqtt:Broker." : "Write keys or a list below it.");

    // The binder accepts the names of internal properties, such as Host and Port, and reads no access list.
    private static IEnumerable<string> OfHiddenKeys(IConfigurationSection root)
    {
        (string Section, PropertyInfo[] Properties)[] sections =
        [
            ("Mqtt", typeof(MqttOptions).GetProperties()),
            ("Client:Mqtt", typeof(MqttOptions).GetProperties()),
            ("Client", typeof(FlameEdgeClientOptions).GetProperties()),
            ("Broker", typeof(EmbeddedBrokerOptions).GetProperties()),
        ];
        foreach (var (section, properties) in sections)
        {
            var keys = root.GetSection(section).GetChildren();
            foreach (
                var key in keys.ExceptBy(properties.Select(static one => one.Name), static key => key.Key, StringComparer.OrdinalIgnoreCase)
            )
            {
                yield return $"{key.Path} has no effect, because there is no such setting."
                    + (section.EndsWith("Mqtt", StringComparison.Ordinal) ? " Host, port and TLS are parts of the address in Broker." : "");
            }
        }

        if (root.GetSection("Broker:Access").Exists())
        {
            yield return $"{root.Path}:Broker:Access has no effect. Set it in AddBroker, for example with AccessList.Read.";
        }
    }

    private static IEnumerable<string> OfClient(IConfigurationSection root, HostedParts parts)
    {
        string[] sections = Has<AgentRecipe>(parts) || Has<ControllerRecipe>(parts) ? ["Client:Mqtt"] : ["Client:Mqtt", "Mqtt"];
        return from section in sections
            from setting in s_notOfClient
            where Has<ClientRecipe>(parts) && root[$"{section}:{setting.Key}"] is not null
            select $"{root.Path}:{section}:{setting.Key} has no effect, because {setting.Why}.";
    }

    private static IEnumerable<string> OfCode(HostedParts parts)
    {
        (string Method, int Calls)[] additions =
        [
            ("AddMonitor", parts.Monitors.Count),
            ("AddEngine", parts.Engines.Count),
            ("A dataset from code", parts.Datasets.All.Count),
        ];
        return from addition in additions
            where addition.Calls > 0 && !Has<AgentRecipe>(parts)
            select $"{addition.Method} has no effect, because this host has no agent. Call AddAgent.";
    }
}
