using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Jobs;

/// <summary>The controller that is in charge of a fleet.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Birth">Its birth message; null if none has arrived.</param>
internal sealed record ActiveController(AgentId Name, ControllerBirth? Birth)
{
    private static readonly AgentId s_usual = new(ControllerOptions.UsualName);

    /// <summary>Why this program must not operate it, with the remedy; null if it may.</summary>
    public string? Mismatch =>
        Birth is { Protocol: not Protocol.Number and var number }
            ? $"controller '{Name}' has protocol {number}, and this program has {Protocol.Number}. "
                + $"Upgrade {(number < Protocol.Number ? "the controller" : "this program")}, and try again"
            : null;

    /// <summary>
    /// Returns the controller with the highest epoch. Returns the default name if this client receives no controller's birth message.
    /// </summary>
    /// <param name="named">The controller to take in any case; null for none.</param>
    public static async Task<ActiveController> FindAsync(
        MqttSession session,
        AgentId? named,
        SenderRules senders,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var gate = new Lock();
        var first = named ?? s_usual;
        ControllerBirth? highest = null;
        var active = session.Topics.Notice(StandbyTopics.Active);

        // A broker sends the retained message of a subscription before it confirms the next one. The last filter only marks the end.
        string[] filters = [active, session.Topics.Notice(BulletinTopic.OfFleet(first, BulletinKind.Birth)), active];
        await Deadline.TryAsync(timeout, session.Time, ListenAsync, cancellationToken).ConfigureAwait(false);
        lock (gate)
        {
            return new(highest is null ? first : new(highest.Controller), highest);
        }

        Task ListenAsync(CancellationToken token) =>
            session.Short.ListenAsync("active", filters, Take, static _ => Task.CompletedTask, token);

        void Take(TopicMessage message)
        {
            if (
                FleetJson.Read(message.Payload.Span, FleetJson.Default.ControllerBirth) is { Epoch: > 0 } birth
                && ((message.Topic == active && named is null) || birth.Controller == first.Value)
                && SafeName.IsSafe(birth.Controller)
                && senders.MayControl(birth.Controller)
            )
            {
                lock (gate)
                {
                    if (!(highest?.Epoch >= birth.Epoch))
                    {
                        highest = birth;
                    }
                }
            }
        }
    }
}
