using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>The configurations of all listed controllers. Each controller has its own, because any of them may take over.</summary>
internal sealed class ControllerConfigs
{
    private readonly OperatorSession _session;
    private readonly IReadOnlyDictionary<BulletinTopic, ControllerConfig> _known;

    private ControllerConfigs(
        OperatorSession session,
        IReadOnlyDictionary<BulletinTopic, ControllerConfig> known,
        IReadOnlyList<string> agents
    )
    {
        _session = session;
        _known = known;
        Agents = agents;
    }

    /// <summary>Agents that have announced themselves. The controller remembers lost ones if the broker has started empty.</summary>
    public IReadOnlyList<string> Agents { get; }

    /// <summary>Checks that the controller answers, then reads the retained configurations.</summary>
    /// <exception cref="JobFailedException">The controller did not answer in time.</exception>
    public static async Task<ControllerConfigs> RequireAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        await session.RequireControllerAsync(cancellationToken);
        return await ReadAsync(session, cancellationToken);
    }

    /// <summary>Reads the retained configurations. The controller may be offline; it receives a change when it reconnects.</summary>
    /// <exception cref="TopologyException">The controller has never connected to this broker.</exception>
    public static async Task<ControllerConfigs> ReadAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        List<BulletinTopic> topics =
        [
            .. (session.Senders.Controllers ?? [])
                .Append(session.Controller.Value)
                .Distinct(StringComparer.Ordinal)
                .Select(name => BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Config)),
        ];
        var birth = BulletinTopic.OfFleet(session.Controller, BulletinKind.Birth);
        var notices = await session.ReadAsync([.. topics, birth, .. FleetReading.Topics], cancellationToken);
        if (!notices.ContainsKey(birth))
        {
            throw new TopologyException(
                $"controller '{session.Controller}' has never connected to this broker with this {session.Names.Prefix}; "
                    + $"{session.Names.Controller} names another one"
            );
        }

        // A standby has the state of the active controller, so it also gets the configuration of the active controller.
        var active = Of(session, notices, BulletinTopic.OfFleet(session.Controller, BulletinKind.Config));
        var known = topics.ToDictionary(topic => topic, topic => Of(session, notices, topic));
        foreach (var other in notices.Values.Where(notice => IsPartner(notice, notices[birth])))
        {
            known[other.Topic with { Kind = BulletinKind.Config }] = active;
        }

        return new(session, known, [.. FleetReading.Of(notices).Select(reading => reading.Birth.Agent).Union(session.Lost)]);
    }

    /// <summary>
    /// A controller's current configuration. If the broker has lost the message, the drained agents come from the controller's listing.
    /// </summary>
    /// <param name="session">The connection that read the messages.</param>
    /// <param name="notices">The retained messages, including all birth messages of the fleet.</param>
    /// <param name="topic">The controller's <c>config</c>.</param>
    public static ControllerConfig Of(OperatorSession session, IReadOnlyDictionary<BulletinTopic, Bulletin> notices, BulletinTopic topic) =>
        (notices.TryGetValue(topic, out var notice) ? FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerConfig) : null)
        ?? new() { Draining = [.. session.Drained.Order(StringComparer.Ordinal)] };

    /// <summary>True for the name of an announced agent, or of one that the configurations list as retired.</summary>
    public bool Knows(string agent) => Agents.Contains(agent) || _known.Values.Any(config => config.Forgotten?.ContainsKey(agent) == true);

    /// <summary>Rejects a name that belongs neither to an announced agent nor to a retired one.</summary>
    /// <exception cref="TopologyException">There is no such agent.</exception>
    public void Require(string agent)
    {
        if (!Knows(agent))
        {
            var nearest = NearestName.Of(agent, Agents) is { } near ? $" (did you mean '{near}'?)" : "";
            throw new TopologyException(
                $"there is no agent '{agent}' at this broker{nearest}; `flame-edge fleet list` shows those that have announced themselves"
            );
        }
    }

    /// <summary>Changes the configuration of every controller. Returns the new configuration of the session's controller.</summary>
    public async Task<ControllerConfig> ChangeAsync(Func<ControllerConfig, ControllerConfig> change, CancellationToken cancellationToken)
    {
        var changed = _known.ToDictionary(config => config.Key, config => change(config.Value));
        foreach (var (topic, config) in changed)
        {
            await _session.Bulletin.PostAsync(topic, FleetJson.Write(config, FleetJson.Default.ControllerConfig), cancellationToken);
        }

        return changed[BulletinTopic.OfFleet(_session.Controller, BulletinKind.Config)];
    }

    // A controller that was active before returns as a standby.
    private static bool IsPartner(Bulletin notice, Bulletin active) =>
        notice.Topic.Kind == BulletinKind.Birth
        && notice.Topic != active.Topic
        && notice.Json.Span.IndexOf("\"controller\""u8) >= 0
        && FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth) is { } birth
        && birth.Controller == notice.Topic.Agent?.Value
        && (birth.Standby is true || birth.Copy is not null);
}
