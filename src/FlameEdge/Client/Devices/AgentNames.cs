using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>
/// Finds the names of a fleet's agents without retained messages, from the controller's listing or from the agents' metrics.
/// </summary>
/// <param name="session">A temporary session. Without an operator's rights, no name is found.</param>
/// <param name="controller">The controller to ask.</param>
internal sealed class AgentNames(MqttSession session, AgentId controller)
{
    private const int MaxNames = 65_536;

    // Agents post their metrics every 10 s.
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(12);

    // The pages of a listing arrive in one burst.
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(400);

    private readonly ConcurrentDictionary<string, bool> _names = new(StringComparer.Ordinal);
    private readonly Wakeup _listed = new();

    /// <summary>True if the controller has answered. Without its answer, the names of lost agents are missing.</summary>
    public bool IsListed { get; private set; }

    /// <summary>Finds the names. Call it only once.</summary>
    public async Task<IReadOnlyList<AgentId>> FindAsync(CancellationToken cancellationToken)
    {
        string[] filters =
        [
            session.Topics.Notice(BulletinTopic.AnyOfFleet(BulletinKind.Metrics)),
            session.Topics.Notice(BulletinTopic.OfFleet(controller, BulletinKind.Event)),
        ];
        await session.Short.ListenAsync(filters, Take, AskAsync, cancellationToken);
        return [.. _names.Keys.Select(static name => new AgentId(name))];
    }

    private async Task AskAsync(CancellationToken cancellationToken)
    {
        try
        {
            var question = FleetJson.Write(new FleetQuestion { Ask = "listing" }, FleetJson.Default.FleetQuestion);
            await session.Bulletin.PostAsync(BulletinTopic.OfFleet(session.Agent, BulletinKind.Event), question, cancellationToken);
        }
        catch (ChannelException)
        {
            // The metrics may still be readable.
        }

        while (await _listed.WaitAsync(IsListed ? s_quiet : s_longest, TimeProvider.System, cancellationToken))
        {
            IsListed = true;
        }
    }

    private void Take(TopicMessage message)
    {
        if (session.Topics.Read(message.Topic) is not NoticeTopic { Topic: { Agent: { } sender } topic })
        {
            return;
        }

        if (topic.Kind == BulletinKind.Metrics)
        {
            Add([sender.Value]);
        }
        else if (FleetJson.Read(message.Payload.Span, FleetJson.Default.FleetListing) is { } listing)
        {
            Add(listing.Agents);
            _listed.Send();
        }
    }

    private void Add(IEnumerable<string> names)
    {
        foreach (var name in names.Where(name => name is not null && SafeName.IsSafe(name) && _names.Count < MaxNames))
        {
            _names[name] = true;
        }
    }
}
