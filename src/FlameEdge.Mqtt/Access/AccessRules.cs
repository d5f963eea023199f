using FlameEdge.Diagnostics;
using FlameEdge.Live.Settings;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Access;

/// <summary>Makes the list of rights that agents, controllers, operators, people and sensors need, and no others.</summary>
internal static class AccessRules
{
    private static readonly string[] s_agentNotices = ["alive", "birth", "state", "metrics", "event"];
    private static readonly string[] s_jobNotices = ["spec", "state", "round", "event"];

    // An agent's retained messages, which a controller clears when the agent is forgotten.
    private static readonly string[] s_clearedNotices = ["birth", "state", "alive", "config"];

    // A person's answer or command concerns one device.
    private static readonly string[] s_requestLevels = ["answer", "command"];

    /// <summary>Returns the rights of all members in the request.</summary>
    /// <exception cref="TopologyException">A name is not valid in a topic or is used twice, or a telemetry filter is invalid.</exception>
    public static AccessList For(AccessRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        _ = new TopicScheme(request.Prefix);
        var names = request
            .Agents.Concat(request.Controllers)
            .Concat(request.Operators)
            .Concat(request.People)
            .Select(agent => agent.Value)
            .ToList();
        RequireUsable([.. names, .. request.Sensors.Keys]);
        RequireDiscovery(request);
        IEnumerable<UserAccess> users =
        [
            .. request.Agents.Select(agent => OfAgent(request, agent)),
            .. request.Controllers.Select(controller => OfController(request.Prefix, request.Discovery, controller.Value)),
            .. request.Operators.Select(user => OfOperator(request.Prefix, user.Value)),
            .. request.People.Select(user => OfPerson(request.Prefix, request.Discovery, user.Value)),
            .. request.Sensors.Select(sensor => OfSensor(request.Prefix, sensor.Key, sensor.Value)),
        ];
        return new AccessList([.. users.OrderBy(user => user.User, StringComparer.Ordinal)]);
    }

    /// <summary>What an agent may read of any job: packets and presence for it, the models of rounds, and its workers' own records.</summary>
    public static string[] MessagesForAgent(string prefix, string name) =>
        [
            $"{prefix}/data/+/+/+/+/{name}/+",
            $"{prefix}/data/+/+/+/+/_all/+",
            $"{prefix}/here/+/+/+/+/{name}",
            $"{prefix}/here/+/+/+/{name}/+",
        ];

    /// <summary>The files and checkpoints that are sent to a controller or an operator. A standby gets its copy that way too.</summary>
    public static string FilesFor(string prefix, string name) => $"{prefix}/data/+/spec/default/+/{name}/+";

    private static UserAccess OfAgent(AccessRequest request, AgentId agent)
    {
        var prefix = request.Prefix;
        var name = agent.Value;
        var announcements = TopicScheme.AnyDiscovery(request.Discovery, agent);
        return new UserAccess(
            name,
            [
                .. Own(prefix, name),
                $"{prefix}/data/+/+/+/{name}/+/+",
                $"{prefix}/here/+/+/+/{name}/+",
                .. s_jobNotices.Select(notice => $"{prefix}/job/+/{name}/{notice}"),
                $"{prefix}/live/{name}/#",
                announcements,
                .. request.Rebirth.Select(filter => CommandFilter(prefix, filter, name)),
            ],
            [
                $"{prefix}/fleet/{name}/task",
                $"{prefix}/fleet/{name}/config",
                $"{prefix}/fleet/{name}/birth",
                $"{prefix}/fleet/+/alive",
                // The agent reads answers and commands. It also reads its own retained messages, to delete those that it does not know.
                $"{prefix}/live/{name}/#",
                announcements,
                "homeassistant/status",
                .. MessagesForAgent(prefix, name),
                .. request.Telemetry.Select(filter => SensorFilter(prefix, filter, name)),
            ]
        );
    }

    private static UserAccess OfController(string prefix, string discovery, string name) =>
        new(
            name,
            [
                .. Own(prefix, name),
                $"{prefix}/fleet/+/task",
                .. s_clearedNotices.Select(notice => $"{prefix}/fleet/+/{notice}"),
                .. s_jobNotices.Select(notice => $"{prefix}/job/+/+/{notice}"),
                $"{prefix}/data/+/spec/default/{name}/+/+",
                // A controller clears the presence of workers whose agent was lost.
                $"{prefix}/here/+/+/+/+/+",
                // A controller also clears the live messages of a retired agent.
                $"{prefix}/live/#",
                .. Announcements(discovery),
            ],
            [.. Watching(prefix), $"{prefix}/live/#", .. Announcements(discovery), FilesFor(prefix, name)]
        );

    private static IEnumerable<string> Announcements(string discovery) =>
        new[] { "homeassistant/device/#", $"{discovery}/device/#" }.Distinct();

    private static UserAccess OfOperator(string prefix, string name) =>
        new(
            name,
            [
                .. Own(prefix, name),
                $"{prefix}/fleet/+/config",
                $"{prefix}/job/+/{name}/desired",
                $"{prefix}/data/+/spec/default/{name}/+/+",
                $"{prefix}/here/+/spec/default/{name}/+",
                $"{prefix}/fleet/{name}/probe/#",
                .. s_requestLevels.Select(level => $"{prefix}/live/+/+/+/{level}"),
            ],
            [.. Watching(prefix), $"{prefix}/live/#", FilesFor(prefix, name)]
        );

    // People and dashboards may watch sensors and answer questions, but cannot control jobs.
    private static UserAccess OfPerson(string prefix, string discovery, string name) =>
        new(
            name,
            [$"{prefix}/fleet/{name}/alive", .. s_requestLevels.Select(level => $"{prefix}/live/+/+/+/{level}"), "homeassistant/status"],
            [$"{prefix}/live/#", $"{prefix}/fleet/+/alive", .. new[] { "homeassistant/#", $"{discovery}/#" }.Distinct()]
        );

    // Firmware also subscribes below its own topics, for commands.
    private static UserAccess OfSensor(string prefix, string name, string[] written)
    {
        string[] filters = [.. written.Select(filter => SensorFilter(prefix, filter, name)).Distinct()];
        return filters.Length > 0
            ? new(name, filters, filters)
            : throw new TopologyException($"the sensor '{name}' has no topics: name them, such as --sensor-topics 'tele/%u/#'");
    }

    /// <summary>The filters for fleet, job and presence messages, without the channels that carry models.</summary>
    private static string[] Watching(string prefix) => [$"{prefix}/fleet/#", $"{prefix}/job/#", $"{prefix}/here/#"];

    private static IEnumerable<string> Own(string prefix, string name) =>
        s_agentNotices.Select(notice => $"{prefix}/fleet/{name}/{notice}");

    // People may read everything below the discovery prefix.
    private static void RequireDiscovery(AccessRequest request)
    {
        var why =
            request.Discovery.Split('/')[0] == request.Prefix
                ? "it must not begin with the fleet's own prefix"
                : DiscoveryPrefix.Problem(request.Discovery);
        if (why is not null)
        {
            throw new TopologyException($"'{request.Discovery}' is not a discovery prefix: {why}");
        }
    }

    private static void RequireUsable(List<string> names)
    {
        // A wildcard in a user's name would widen every rule that contains the name.
        if (names.FirstOrDefault(name => !SafeName.IsSafe(name)) is { } unsafeName)
        {
            throw new TopologyException(
                $"'{unsafeName}' cannot be a user: use 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and none of {string.Join(", ", SafeName.Reserved)}"
            );
        }

        if (names.GroupBy(name => name).FirstOrDefault(same => same.Count() > 1) is { } twice)
        {
            throw new TopologyException(
                $"'{twice.Key}' is named twice: an agent, a controller, an operator, a person and a sensor each have a user of their own"
            );
        }
    }

    private static string CommandFilter(string prefix, string written, string name) =>
        written.Split('/') is [DottedTopics.Sparkplug, _, "NCMD", _]
            ? SensorFilter(prefix, written, name)
            : throw new TopologyException($"--rebirth '{written}' names no commands of Sparkplug nodes: write spBv1.0/GROUP/NCMD/+");

    // The check comes after %u is replaced, because a member may be named like the prefix.
    private static string SensorFilter(string prefix, string written, string name)
    {
        var filter = written.Replace("%u", name, StringComparison.Ordinal);
        return Topology.TopicFilter.Problem(filter, prefix) is { } problem
            ? throw new TopologyException(
                $"'{written}' is not a valid filter for sensors: {problem}. Name the topics of sensors, such as plant/+/data or plant/%u/#"
            )
            : filter;
    }
}
