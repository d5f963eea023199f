using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Control.Content;

/// <summary>
/// Creates the endpoints of a job's <c>spec</c> channel. The controller's end meets one worker per agent, and an agent's end meets the
/// controller. An operator who submits files uses an agent's end.
/// </summary>
internal static class ContentEndpoint
{
    /// <summary>The channel's name. It is reserved, so a job cannot use it for a channel of its own.</summary>
    public static readonly ChannelName Channel = new("spec");

    private static readonly RoleName s_controllers = new("controller");
    private static readonly RoleName s_agents = new("agent");

    /// <summary>The controller's worker ID on the channel.</summary>
    public static WorkerId Controller { get; } = WorkerId.Of(s_controllers, 0);

    /// <summary>Returns an agent's worker ID on the channel.</summary>
    public static WorkerId WorkerOf(AgentId agent) =>
        // A standby may have the default name "controller", and must not take the active controller's place on the channel.
        new(agent.Value == s_controllers.Value ? $"{agent.Value}_1" : $"{agent.Value}_0");

    /// <summary>Creates the controller's end of a job's channel.</summary>
    public static ChannelEndpoint OfController(JobId job, AgentId controller, IEnumerable<AgentId> agents, long incarnation) =>
        End(job, Controller, controller, s_controllers, s_agents, agents.ToDictionary(WorkerOf, agent => agent), incarnation);

    /// <summary>Creates an agent's end of a job's channel.</summary>
    public static ChannelEndpoint OfAgent(JobId job, AgentId agent, AgentId controller, long incarnation) =>
        End(
            job,
            WorkerOf(agent),
            agent,
            s_agents,
            s_controllers,
            new Dictionary<WorkerId, AgentId> { [Controller] = controller },
            incarnation
        );

    private static ChannelEndpoint End(
        JobId job,
        WorkerId self,
        AgentId at,
        RoleName role,
        RoleName other,
        Dictionary<WorkerId, AgentId> placement,
        long incarnation
    ) =>
        new()
        {
            Job = job,
            Channel = Channel,
            Group = GroupName.Default,
            Self = self,
            Agent = at,
            Role = role,
            OtherRole = other,
            Placement = placement,
            Incarnation = incarnation,
        };
}
