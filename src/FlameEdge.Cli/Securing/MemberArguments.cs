using System.CommandLine;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Securing;

/// <summary>The options for sensors, people and filters, which <c>fleet init</c> and <c>topology acl</c> share.</summary>
internal sealed class MemberArguments
{
    private readonly Option<string[]> _people = Names("--people", "names of people and dashboards that watch sensors and answer questions");
    private readonly Option<string[]> _sensors = Names("--sensors", "names of sensors that have a login of their own");

    private readonly Option<string[]> _sensorTopics = new("--sensor-topics")
    {
        Description = "topics that each of these sensors may write and read, such as tele/%u/#; %u is the sensor's name",
        HelpName = "FILTER",
    };

    private readonly Option<string[]> _telemetry = new("--telemetry")
    {
        Description = "topics of sensors that the agents may read, such as plant/%u/#; %u is the agent's name",
        HelpName = "FILTER",
    };

    private readonly Option<string[]> _rebirth = new("--rebirth")
    {
        Description = "command topics of the Sparkplug nodes that the agents may ask for a rebirth, such as spBv1.0/plant/NCMD/+",
        HelpName = "FILTER",
    };

    private readonly Option<string?> _discovery = new("--discovery")
    {
        Description = "discovery prefix of Home Assistant, if it is not homeassistant",
        HelpName = "PREFIX",
    };

    public void AddTo(Command verb)
    {
        foreach (var option in new Option[] { _people, _sensors, _sensorTopics, _telemetry, _rebirth, _discovery })
        {
            verb.Add(option);
        }
    }

    /// <summary>An option for a list of names.</summary>
    public static Option<string[]> Names(string name, string description) =>
        new(name) { Description = $"{description}; separate them with commas", HelpName = "NAMES" };

    /// <summary>Splits an option's comma-separated values into distinct names.</summary>
    public static List<string> Split(string[]? names) =>
        [
            .. (names ?? [])
                .SelectMany(static text => text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>The members that the command names.</summary>
    /// <exception cref="TopologyException">The command names sensor topics, but no sensors.</exception>
    public FleetMembers Read(ParseResult parsed)
    {
        var sensors = Split(parsed.GetValue(_sensors));
        var topics = parsed.GetValue(_sensorTopics) ?? [];
        if (sensors.Count == 0 && topics.Length > 0)
        {
            throw new TopologyException("--sensor-topics belongs to sensors: name them with --sensors plug-1,plug-2");
        }

        return new()
        {
            People = Split(parsed.GetValue(_people)),
            Sensors = sensors.ToDictionary(static name => name, _ => topics, StringComparer.Ordinal),
            Telemetry = parsed.GetValue(_telemetry) ?? [],
            Rebirth = parsed.GetValue(_rebirth),
            Discovery = parsed.GetValue(_discovery),
        };
    }
}
