using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Hosting;

/// <summary>Reports the agents that a controller has lost, and their return.</summary>
/// <param name="controller">Knows the fleet.</param>
/// <param name="notifier">Sends the messages.</param>
/// <param name="isConnected">False while the controller has no broker. Its view of the agents is then out of date.</param>
internal sealed class LostAgentWatch(Controller controller, Notifier notifier, Func<bool> isConnected, TimeProvider time)
{
    /// <summary>The time between two checks of the fleet.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // Long enough for a gateway to boot.
    private static readonly TimeSpan s_lostAfter = TimeSpan.FromMinutes(5);

    /// <summary>Checks the fleet until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await CheckAsync(cancellationToken);
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    /// <summary>Checks the fleet once, and gives the controller the webhook's status for its birth message.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var reports = WebhookReports.Of(notifier);
        notifier.Take(await controller.AskAsync(Check, cancellationToken));

        List<AlarmChange> Check(ControllerCore core, Moment now)
        {
            if (!WebhookReports.AreSame(core.Webhooks, reports))
            {
                core.Webhooks = reports;
            }

            return isConnected() ? ChangesOf(core, now) : [];
        }
    }

    private static List<AlarmChange> ChangesOf(ControllerCore core, Moment now) =>
        [
            .. core.Retired.Names.Select(static name => End(name, "the agent is retired") with { IsGone = true }),
            .. core
                .Fleet.Agents.Where(agent => agent.Birth is not null && core.MayWork(agent.Name))
                .Select(agent => ChangeOf(agent, now))
                .OfType<AlarmChange>(),
        ];

    // A shorter loss neither raises nor ends an alarm. After a restart, the controller measures even an already reported loss from zero.
    private static AlarmChange? ChangeOf(SeenAgent agent, Moment now) =>
        agent switch
        {
            { IsUp: true } => End(agent.Name, "the agent is back"),
            { State: { State: AgentCondition.Disconnected, Reason: null } } => End(agent.Name, "the agent was back, and has been stopped"),
            _ when now.Own - agent.LostSince >= s_lostAfter => new(
                new(agent.Name),
                new($"{agent.Name}: the agent has been lost for {TimeWords.Of(s_lostAfter)}", AlarmWords.Major, now.World, "lost", [])
            ),
            _ => null,
        };

    private static AlarmChange End(string agent, string ending) => new(new(agent), null) { Ending = ending };
}
