using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Builds and reads all topics of FlameEdge.</summary>
/// <remarks><code>
/// {prefix}/data/{job}/{channel}/{group}/{from}/{to}/{worker}      packets between two agents, for a worker or a role
/// {prefix}/data/{job}/{channel}/{group}/{from}/_all/{role}        a round's model, once for all trainers
/// {prefix}/here/{job}/{channel}/{group}/{from}/{to}               a worker's presence, for one agent
/// {prefix}/here/{job}/{channel}/{group}/{agent}/{worker}          a worker's record for its next run, retained
/// {prefix}/job/{job}/{agent}/spec | state | round | event | desired
/// {prefix}/fleet/{agent}/alive | birth | state | metrics | event | task | config
/// {prefix}/live/{agent}/{dataset}/{device}/state | alarm | question | answer | command | refusal | history
/// {prefix}/live/{agent}/{dataset}/model
/// {prefix}/live/{agent}/devices | repeat
/// {prefix}/live/_fleet/problems
/// homeassistant/device/{agent}/{dataset}_{device}/config, homeassistant/status
/// </code>
/// Names come from a plan that was checked; what arrives from the network is only compared and looked up.</remarks>
internal sealed class TopicScheme
{
    /// <summary>Stands in place of the receiving agent for a round's model. No agent's name has an underscore.</summary>
    public static readonly AgentId AllAgents = new("_all");

    /// <summary>A site's broker retains a life sign under this name if a bridge connects it to the fleet's broker.</summary>
    public static readonly AgentId Bridge = new("_bridge");

    private const string Any = "+";
    private const string HomeAssistant = "homeassistant";
    private readonly string _prefix;

    /// <param name="prefix">The first level: <c>[a-z0-9-]{1,36}</c>.</param>
    /// <exception cref="ChannelException">The prefix is not one level of those characters.</exception>
    public TopicScheme(string prefix)
    {
        if (
            prefix.Length is 0 or > 36
            || !prefix.All(static character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '-')
        )
        {
            throw new ChannelException(
                $"the topic prefix '{prefix}' is not one level of 1 to 36 lower-case letters, digits and hyphens; choose another, such as 'flameedge'"
            );
        }

        _prefix = prefix;
    }

    /// <summary>The topic of a packet.</summary>
    public string Data(DataTopic topic) =>
        $"{_prefix}/data/{topic.Job.Value}/{topic.Channel.Value}/{topic.Group.Value}/{topic.Agent.Value}/{topic.Receiver.Value}/{topic.To}";

    /// <summary>The topic on which a worker sends to one worker of an agent, or to all its workers of the other role.</summary>
    public string Data(ChannelEndpoint from, AgentId agent, WorkerId? to) => Data(DataTopic.Of(from, agent, to));

    /// <summary>The filter for the packets to one worker.</summary>
    public string WorkerFilter(ChannelEndpoint self) => DataFilter(self, self.Agent, self.Self.Value);

    /// <summary>The filters for the packets to a worker's role: those for its agent, and the shared ones.</summary>
    public string[] RoleFilters(ChannelEndpoint self) =>
        [DataFilter(self, self.Agent, self.Role.Value), DataFilter(self, AllAgents, self.Role.Value)];

    /// <summary>The topic on which a worker sends its presence to an agent.</summary>
    public string Here(ChannelEndpoint from, AgentId to) => Here(from, from.Agent.Value, to.Value);

    /// <summary>The filter for the presence that a group's workers send to this end's agent.</summary>
    public string HereFilter(ChannelEndpoint self) => Here(self, Any, self.Agent.Value);

    /// <summary>The topic of a worker's retained record. A worker's name has an underscore, so no agent's filter matches it.</summary>
    public string Record(ChannelEndpoint self) => Here(self, self.Agent.Value, self.Self.Value);

    /// <summary>The topic of an agent's heartbeat and last will.</summary>
    public string Alive(AgentId agent) => $"{_prefix}/fleet/{agent.Value}/alive";

    /// <summary>The filter for the heartbeats of the whole fleet.</summary>
    public string AnyAlive() => $"{_prefix}/fleet/{Any}/alive";

    /// <summary>The topic of a job or fleet message, or the filter for such messages of all agents.</summary>
    /// <remarks>The problems are below <c>live</c>, where controllers may write and people may read.</remarks>
    public string Notice(BulletinTopic topic) =>
        topic.Kind == BulletinKind.Problems ? $"{_prefix}/live/{BulletinTopic.WholeFleet}/problems"
        : topic.Job is { } job ? $"{_prefix}/job/{job.Value}/{topic.Agent?.Value ?? Any}/{LevelOf(topic.Kind)}"
        : $"{_prefix}/fleet/{topic.Agent?.Value ?? Any}/{LevelOf(topic.Kind)}";

    /// <summary>The topic of a job or fleet message without the prefix, which a bridge may change.</summary>
    public string Place(BulletinTopic topic) => Notice(topic)[(_prefix.Length + 1)..];

    /// <summary>The topic of a message about live data.</summary>
    public string Live(LiveTopic topic) =>
        topic.Kind == LiveKind.Discovery
            ? $"{topic.DiscoveryPrefix}/device/{topic.Agent.Value}/{topic.Dataset}_{topic.Device}/config"
            : Live(topic.Agent.Value, topic.Dataset, topic.Device, topic.Kind);

    /// <summary>The filter for one kind of live message, from one agent or from all.</summary>
    public string AnyLive(AgentId? agent, LiveKind kind) =>
        kind == LiveKind.Discovery ? AnyDiscovery(HomeAssistant, agent) : Live(agent?.Value ?? Any, Any, Any, kind);

    /// <summary>Parses a topic. Returns null if it is not one of FlameEdge's topics.</summary>
    /// <remarks>Most messages are those of sensors. Their topics are not split.</remarks>
    public ReceivedTopic? Read(string topic) =>
        topic.StartsWith(_prefix, StringComparison.Ordinal) || topic.StartsWith(HomeAssistant, StringComparison.Ordinal)
            ? ReadLevels(topic)
            : null;

    private ReceivedTopic? ReadLevels(string topic) =>
        topic.Split('/') switch
        {
            [var first, "data", var job, var channel, var group, var agent, var receiver, var to] when first == _prefix => new DataTopic(
                new JobId(job),
                new ChannelName(channel),
                new GroupName(group),
                new AgentId(agent),
                new AgentId(receiver),
                to
            ),
            [var first, "here", var job, var channel, var group, var agent, var last] when first == _prefix => new HereTopic(
                new JobId(job),
                new ChannelName(channel),
                new GroupName(group),
                new AgentId(agent),
                last
            ),
            [var first, "fleet", var agent, "alive"] when first == _prefix => new AliveTopic(new AgentId(agent)),
            [var first, "fleet", var agent, var level] when first == _prefix && KindOf(level) is { } kind => new NoticeTopic(
                new BulletinTopic(null, new AgentId(agent), kind)
            ),
            [var first, "job", var job, var agent, var level] when first == _prefix && KindOf(level) is { } kind => new NoticeTopic(
                new BulletinTopic(new JobId(job), new AgentId(agent), kind)
            ),
            [var first, "live", BulletinTopic.WholeFleet, "problems"] when first == _prefix => new NoticeTopic(ProblemList.Topic),
            [var first, "live", var agent, "repeat"] when first == _prefix => new RepeatTopic(new AgentId(agent)),
            [var first, "live", var agent, "devices"] when first == _prefix => new LiveDataTopic(
                new(new AgentId(agent), string.Empty, string.Empty, LiveKind.Devices)
            ),
            [var first, "live", var agent, var dataset, "model"] when first == _prefix => new LiveDataTopic(
                new(new AgentId(agent), dataset, string.Empty, LiveKind.Model)
            ),
            [var first, "live", var agent, var dataset, var device, var level] when first == _prefix && LiveKindOf(level) is { } kind =>
                new LiveDataTopic(new(new AgentId(agent), dataset, device, kind)),
            [HomeAssistant, "device", _, _, "config"] when ReadDiscovery(topic) is { } announced => new LiveDataTopic(announced),
            [HomeAssistant, "status"] => new LiveDataTopic(
                new(new AgentId(HomeAssistant), string.Empty, string.Empty, LiveKind.HomeAssistant)
            ),
            _ => null,
        };

    /// <summary>The topic on which a controller asks an agent to repeat its retained messages. Released rights cover it.</summary>
    internal string Repeat(AgentId agent) => $"{_prefix}/live/{agent.Value}/repeat";

    /// <summary>The filter for all live messages of an agent.</summary>
    internal string AllLive(AgentId agent) => $"{_prefix}/live/{agent.Value}/#";

    /// <summary>The filter for the discovery messages of one agent's devices, or of all agents' devices.</summary>
    internal static string AnyDiscovery(string discoveryPrefix, AgentId? agent) =>
        $"{discoveryPrefix}/device/{agent?.Value ?? Any}/{Any}/config";

    /// <summary>Parses the topic of a discovery message with any prefix; null for another topic.</summary>
    internal static LiveTopic? ReadDiscovery(string topic) =>
        topic.Split('/') is [.. { Length: > 0 } first, "device", var agent, var device, "config"]
        && device.Split('_') is [var dataset, var level]
            ? new(new AgentId(agent), dataset, level, LiveKind.Discovery) { DiscoveryPrefix = string.Join('/', first) }
            : null;

    private static string LevelOf(BulletinKind kind) =>
        kind switch
        {
            BulletinKind.Spec => "spec",
            BulletinKind.State => "state",
            BulletinKind.Round => "round",
            BulletinKind.Event => "event",
            BulletinKind.Birth => "birth",
            BulletinKind.Metrics => "metrics",
            BulletinKind.Task => "task",
            BulletinKind.Config => "config",
            BulletinKind.Desired => "desired",
            BulletinKind.Alive => "alive",
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "no such notice"),
        };

    private static BulletinKind? KindOf(string level) =>
        level switch
        {
            "spec" => BulletinKind.Spec,
            "state" => BulletinKind.State,
            "round" => BulletinKind.Round,
            "event" => BulletinKind.Event,
            "birth" => BulletinKind.Birth,
            "metrics" => BulletinKind.Metrics,
            "task" => BulletinKind.Task,
            "config" => BulletinKind.Config,
            "desired" => BulletinKind.Desired,
            _ => null,
        };

    private static LiveKind? LiveKindOf(string level) =>
        level switch
        {
            "state" => LiveKind.State,
            "alarm" => LiveKind.Alarm,
            "question" => LiveKind.Question,
            "answer" => LiveKind.Answer,
            "command" => LiveKind.Command,
            "refusal" => LiveKind.Refusal,
            "history" => LiveKind.History,
            "pong" => LiveKind.Pong,
            "class" => LiveKind.Class,
            _ => null,
        };

    private string Live(string agent, string dataset, string device, LiveKind kind) =>
        kind switch
        {
            LiveKind.State => $"{_prefix}/live/{agent}/{dataset}/{device}/state",
            LiveKind.Alarm => $"{_prefix}/live/{agent}/{dataset}/{device}/alarm",
            LiveKind.Question => $"{_prefix}/live/{agent}/{dataset}/{device}/question",
            LiveKind.Answer => $"{_prefix}/live/{agent}/{dataset}/{device}/answer",
            LiveKind.Command => $"{_prefix}/live/{agent}/{dataset}/{device}/command",
            LiveKind.History => $"{_prefix}/live/{agent}/{dataset}/{device}/history",
            LiveKind.Pong => $"{_prefix}/live/{agent}/{dataset}/{device}/pong",
            LiveKind.Class => $"{_prefix}/live/{agent}/{dataset}/{device}/class",
            LiveKind.Model => $"{_prefix}/live/{agent}/{dataset}/model",
            LiveKind.Refusal => $"{_prefix}/live/{agent}/{dataset}/{device}/refusal",
            LiveKind.Devices => $"{_prefix}/live/{agent}/devices",
            LiveKind.HomeAssistant => $"{HomeAssistant}/status",
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "no such message"),
        };

    private string DataFilter(ChannelEndpoint at, AgentId receiver, string to) =>
        Data(new(at.Job, at.Channel, at.Group, new(Any), receiver, to));

    private string Here(ChannelEndpoint at, string agent, string last) =>
        $"{_prefix}/here/{at.Job.Value}/{at.Channel.Value}/{at.Group.Value}/{agent}/{last}";
}

/// <summary>The parsed topic of a received message.</summary>
internal abstract record ReceivedTopic;

/// <summary>A message between workers.</summary>
/// <param name="Agent">The sending agent.</param>
/// <param name="Receiver">The receiving agent, or <see cref="TopicScheme.AllAgents"/>.</param>
/// <param name="To">The receiving worker, or its role.</param>
internal sealed record DataTopic(JobId Job, ChannelName Channel, GroupName Group, AgentId Agent, AgentId Receiver, string To)
    : ReceivedTopic
{
    /// <summary>The topic for one worker of an agent, or with null for all its workers of the other role.</summary>
    public static DataTopic Of(ChannelEndpoint from, AgentId agent, WorkerId? to) =>
        new(from.Job, from.Channel, from.Group, from.Agent, agent, to?.Value ?? from.OtherRole.Value);
}

/// <summary>The presence of a worker on a channel, or its record.</summary>
/// <param name="Agent">The worker's agent.</param>
/// <param name="Last">The agent that receives the presence, or the worker of the record.</param>
internal sealed record HereTopic(JobId Job, ChannelName Channel, GroupName Group, AgentId Agent, string Last) : ReceivedTopic;

/// <summary>An agent's heartbeat.</summary>
internal sealed record AliveTopic(AgentId Agent) : ReceivedTopic;

/// <summary>A message of a job or of the fleet.</summary>
internal sealed record NoticeTopic(BulletinTopic Topic) : ReceivedTopic;

/// <summary>A message about live data.</summary>
internal sealed record LiveDataTopic(LiveTopic Topic) : ReceivedTopic;
