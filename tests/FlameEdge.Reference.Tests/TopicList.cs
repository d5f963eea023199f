using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.Coordination;
using FlameEdge.Hosting;
using FlameEdge.Live;
using FlameEdge.Live.Answers;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Topology;

namespace FlameEdge.Reference.Tests;

/// <summary>
/// Every topic, in the order of the page. Topic texts come from <see cref="TopicScheme"/>, and what is retained from the topics themselves.
/// </summary>
internal static class TopicList
{
    private static readonly TopicScheme s_scheme = new("flameedge");
    private static readonly AgentId s_receiver = new("{receiver}");
    private static readonly AgentId s_agent = new("{agent}");

    /// <summary>Topics of agents, controllers and operators.</summary>
    public static IReadOnlyList<TopicEntry> Fleet { get; } =
    [
        OfFleet(
            s_agent,
            BulletinKind.Alive,
            "the agent; the broker, if the connection breaks",
            "all programs",
            ("Life sign", typeof(AliveNote))
        ),
        OfFleet(s_agent, BulletinKind.Birth, "the agent", "controller, operators", ("Agent", typeof(AgentBirth))),
        OfFleet(
            s_agent,
            BulletinKind.State,
            "the agent; the broker, if the connection breaks",
            "controller, operators",
            ("Agent state", typeof(AgentState))
        ),
        OfFleet(s_agent, BulletinKind.Metrics, "the agent", "controller, operators", ("Agent metrics", typeof(AgentMetrics))),
        OfFleet(s_agent, BulletinKind.Event, "the agent", "controller, operators", ("Agent event", typeof(AgentEvent))),
        OfFleet(s_agent, BulletinKind.Task, "the controller", "the agent", ("Task", typeof(AgentTask))),
        OfFleet(s_agent, BulletinKind.Config, "operators", "the agent") with
        {
            Text = "[keys of its configuration](configuration.md#agent); or `show ID`, not retained, if the broker has lost them",
        },
        new(s_scheme.Repeat(s_agent), IsRetained: false, "the controller", "the agent")
        {
            Text = """`{"ask":"repeat"}`, the [request to repeat](../protocol.md#a-retained-message-is-a-cache) lost messages""",
        },
        OfFleet(
            new("{controller}"),
            BulletinKind.Birth,
            "the controller",
            "agents, other controllers, operators",
            ("Controller", typeof(ControllerBirth))
        ),
        OfFleet(
            new("{controller}"),
            BulletinKind.Config,
            "operators",
            "the controller",
            ("Controller configuration", typeof(ControllerConfig))
        ),
        OfFleet(
            new("{controller}"),
            BulletinKind.Event,
            "the controller",
            "operators, the controller",
            ("Names", typeof(FleetListing))
        ) with
        {
            Text = "also `echo` and `session`, with which the controller tests its own connection",
        },
        Of(ProblemList.Topic, "the active controller", "operators, people, dashboards", [("Problems", typeof(ProblemList))]),
        OfFleet(new("{operator}"), BulletinKind.Event, "an operator", "controllers", ("Question to controllers", typeof(FleetQuestion))),
        new(
            new CertificateTopics("flameedge").NoteOf("{member}"),
            IsRetained: true,
            "an agent or a controller",
            "controller, operators",
            ("Certificate", typeof(CertificateNote))
        ),
        new(
            new CertificateTopics("flameedge").Of("{sender}", "{member}"),
            IsRetained: true,
            "an operator or a controller that has the authority",
            "the member",
            ("Renewed certificate", typeof(CertificateAnswer))
        ),
    ];

    /// <summary>Topics of jobs, for people and tools.</summary>
    public static IReadOnlyList<TopicEntry> Jobs { get; } =
    [
        OfJob(new("{operator}"), BulletinKind.Desired, "an operator", "the controller", ("Request for a job", typeof(DesiredJob))) with
        {
            Text = "a job file as JSON, or a request",
        },
        OfJob(new("{controller}"), BulletinKind.Spec, "the controller", "operators", ("Job", typeof(JobSummary))),
        OfJob(new("{controller}"), BulletinKind.State, "the controller", "operators", ("Job state", typeof(JobStatus))),
        OfJob(new("{controller}"), BulletinKind.Event, "the controller", "operators", ("Job event", typeof(JobEvent))),
        OfJob(
            s_agent,
            BulletinKind.Spec,
            "the top aggregator of a job without a controller",
            "operators",
            ("Job of a run", typeof(SpecNotice))
        ),
        OfJob(s_agent, BulletinKind.State, "the top aggregator", "controller, operators", ("State of a run", typeof(StateNotice))),
        OfJob(s_agent, BulletinKind.Round, "the top aggregator", "controller, operators", ("Round", typeof(RoundNotice))),
        OfJob(
            s_agent,
            BulletinKind.Event,
            "the agent of a worker",
            "operators",
            ("Agent event", typeof(AgentEvent)),
            ("Verdicts", typeof(VerdictsEvent)),
            ("Data event", typeof(DataEvent)),
            ("Assignment", typeof(AssignmentEvent)),
            ("Canoe event", typeof(CanoeEvent))
        ),
    ];

    /// <summary>Topics of monitored sensors.</summary>
    public static IReadOnlyList<TopicEntry> Live { get; } =
    [
        OfLive(LiveKind.State, "the agent", "people, dashboards", ("Device state", typeof(LiveState))),
        OfLive(LiveKind.Alarm, "the agent", "people, dashboards", ("Alarm", typeof(LiveAlarm))),
        OfLive(LiveKind.Class, "the agent", "a program that sorts parts", ("Class of a picture or clip", typeof(LiveClass))),
        OfLive(LiveKind.Question, "the agent", "people, dashboards", ("Question", typeof(LiveQuestion))),
        OfLive(LiveKind.Answer, "people, dashboards", "the agent", ("Answer", typeof(AnswerText))) with
        {
            Text = "a word such as `usual`, or JSON",
        },
        OfLive(LiveKind.Command, "people, dashboards", "the agent", ("Change of a class", typeof(ClassCommand))) with
        {
            Text = "a text: [commands](../alarms.md#commands)",
        },
        OfLive(LiveKind.Refusal, "the agent", "people, dashboards", ("Refusal", typeof(LiveRefusal))),
        OfLive(LiveKind.History, "the agent", "the program that asked") with
        {
            Text = "[history](#history), [journal](#journal)",
        },
        OfLive(LiveKind.Pong, "the agent", "the program that asked") with
        {
            Text = "the mark of the command `ping`",
        },
        OfLive(LiveKind.Model, "the agent", "people, dashboards", ("Model in use", typeof(LiveModel))),
        OfLive(LiveKind.Devices, "the agent", "people, dashboards", ("List of devices", typeof(LiveDeviceList))),
        OfLive(LiveKind.Discovery, "the agent", "Home Assistant") with
        {
            Text = "its [device discovery](https://www.home-assistant.io/integrations/mqtt/#device-discovery-payload)",
        },
        OfLive(LiveKind.HomeAssistant, "Home Assistant", "agents") with
        {
            Text = "`online` or `offline`",
        },
    ];

    /// <summary>Topics between the workers of a job.</summary>
    public static IReadOnlyList<TopicEntry> Channels { get; } =
    [
        new(
            s_scheme.Here(Endpoint("{channel}"), s_receiver),
            IsRetained: false,
            "the agent of a worker",
            "the agent of a peer",
            ("Presence", typeof(HereMessage))
        ),
        new(s_scheme.Record(Endpoint("{channel}")), IsRetained: true, "the agent of a worker", "the worker's next run")
        {
            Text = "the [note](#presence-note) with which the worker has joined",
        },
        new(s_scheme.Alive(TopicScheme.Bridge), IsRetained: true, "a site's broker", "the agents at that site")
        {
            Text = "any text, and `0` during a cut; it shows that the broker is behind a [bridge](../protocol.md#behind-a-bridge)",
        },
        new(
            s_scheme.Data(Endpoint("{channel}"), s_receiver, new("{worker}")),
            IsRetained: false,
            "the agent of a worker",
            "the agent of a peer"
        )
        {
            Text = "binary: [protocol.md](../protocol.md#packets). The last level is the receiving worker, or its role",
        },
        new(
            s_scheme.Data(Endpoint("{channel}"), TopicScheme.AllAgents, to: null),
            IsRetained: false,
            "the agent of an aggregator",
            "agents"
        )
        {
            Text = "a round's model, in the same form",
        },
        new(
            s_scheme.Data(Endpoint("spec"), s_receiver, new("{worker}")),
            IsRetained: false,
            "controller, agents, operators",
            "the receiver",
            ("Job document", typeof(JobDocument))
        )
        {
            Text = "[checkpoint](#agent-state-work-checkpoint); files, in the same form",
        },
    ];

    /// <summary>All of them.</summary>
    public static IEnumerable<TopicEntry> All => [.. Fleet, .. Jobs, .. Live, .. Channels];

    private static ChannelEndpoint Endpoint(string channel) =>
        new()
        {
            Job = new("{job}"),
            Channel = new(channel),
            Group = new("{group}"),
            Self = new("{worker}"),
            Agent = s_agent,
            Role = new("{role}"),
            OtherRole = new("{role}"),
            Placement = new Dictionary<WorkerId, AgentId>(),
            Incarnation = 1,
        };

    private static TopicEntry OfFleet(
        AgentId agent,
        BulletinKind kind,
        string from,
        string to,
        params (string Heading, Type Type)[] payloads
    ) => Of(BulletinTopic.OfFleet(agent, kind), from, to, payloads);

    private static TopicEntry OfJob(
        AgentId agent,
        BulletinKind kind,
        string from,
        string to,
        params (string Heading, Type Type)[] payloads
    ) => Of(BulletinTopic.OfJob(new("{job}"), agent, kind), from, to, payloads);

    private static TopicEntry Of(BulletinTopic topic, string from, string to, (string Heading, Type Type)[] payloads) =>
        new(s_scheme.Notice(topic), topic.IsRetained, from, to, payloads);

    private static TopicEntry OfLive(LiveKind kind, string from, string to, params (string Heading, Type Type)[] payloads)
    {
        var topic = new LiveTopic(s_agent, "{dataset}", "{device}", kind);
        return new(s_scheme.Live(topic), topic.IsRetained, from, to, payloads);
    }
}
