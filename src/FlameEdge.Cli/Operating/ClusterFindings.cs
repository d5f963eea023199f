using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Probing;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about a cluster of brokers.</summary>
internal static class ClusterFindings
{
    /// <summary>The text that explains which messages a cluster does not store.</summary>
    public const string KeepsNothing =
        "a cluster keeps nothing for a program that is away: " + "sensors' messages, events, answers and commands of that time are lost";

    /// <summary>Checks the addresses, and names the agents that cannot change their node. No line for a single broker.</summary>
    public static async Task<IReadOnlyList<Finding>> ReadAsync(
        MqttSession session,
        IEnumerable<AgentBirth> agents,
        CancellationToken cancellationToken
    )
    {
        if (!session.Options.IsCluster)
        {
            return [];
        }

        List<Finding> found = [await AddressesAsync(session, cancellationToken)];
        if (agents.Where(static agent => agent.IsCluster is not true).Select(static agent => agent.Agent).ToList() is [_, ..] single)
        {
            var names = PlainText.Of(ShortList.Of(single, most: 20));
            var text = $"{names}; they may stay away until their node returns. Give them all addresses or broker.cluster";
            found.Add(new(true, "agents that are not in cluster mode", text) { IsNote = true });
        }

        return found;
    }

    private static async Task<Finding> AddressesAsync(MqttSession session, CancellationToken cancellationToken)
    {
        if (session.Options.IsBalanced)
        {
            return new(true, "cluster", "one address, so the nodes behind it were not compared") { IsNote = true };
        }

        var probe = new ClusterProbe(session.Options, session.Agent.Value);
        await probe.RunAsync(cancellationToken);
        return probe.Faults.Count == 0
            ? new(true, "cluster", $"messages and retained messages arrive at all {session.Options.Brokers.Addresses.Count} addresses")
            : new(false, "cluster", string.Join("; ", probe.Faults), ExitCode.BrokerUnreachable);
    }
}
