using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>
/// Reads the birth message of the last active controller by its exact topic. RabbitMQ sends no retained messages to a wildcard, so a
/// former controller would not find its successor there.
/// </summary>
internal sealed class ActiveBirths(ControllerParts parts)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    /// <summary>Reads the message of the controller with the default name, which does not repeat it for tools.</summary>
    public Task ReadDefaultAsync(CancellationToken cancellationToken) => ReadAsync(ControllerOptions.UsualName, cancellationToken);

    /// <summary>Reads the message of the controller that <see cref="StandbyTopics.Active"/> names.</summary>
    public async Task ReadNamedAsync(CancellationToken cancellationToken)
    {
        if (
            await parts.Bulletin.ReadAsync(StandbyTopics.Active, s_timeout, cancellationToken) is { } notice
            && FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth) is { } named
            && SafeName.IsSafe(named.Controller)
        )
        {
            await ReadAsync(named.Controller, cancellationToken);
        }
    }

    private async Task ReadAsync(string name, CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Birth);
        if (name != parts.Options.Name && await parts.Bulletin.ReadAsync(topic, s_timeout, cancellationToken) is { } birth)
        {
            await parts.Inbox.PostAsync(now => Take(name, birth, now), cancellationToken);
        }
    }

    // The subscription may have brought a later message meanwhile.
    private void Take(string name, Bulletin birth, Moment now)
    {
        if (!parts.Core.Controllers.Knows(name))
        {
            parts.Core.Intake.Take(birth, now);
        }
    }
}
