using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
using FlameEdge.Waiting;

namespace FlameEdge.Operating;

/// <summary>Finds the controller that is in charge of a fleet with a standby.</summary>
internal static class ActiveController
{
    private static readonly AgentId s_usual = new(ControllerOptions.UsualName);

    /// <summary>
    /// Returns the controller with the highest epoch. Returns the default name if this client receives no controller's birth message.
    /// </summary>
    public static async Task<AgentId> FindAsync(
        MqttSession session,
        SenderRules senders,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var gate = new Lock();
        ControllerBirth? highest = null;
        var active = session.Topics.Notice(StandbyTopics.Active);

        // A broker sends the retained message of a subscription before it confirms the next one. The last filter only marks the end.
        string[] filters = [active, session.Topics.Notice(BulletinTopic.OfFleet(s_usual, BulletinKind.Birth)), active];
        await Deadline.TryAsync(timeout, session.Time, ListenAsync, cancellationToken).ConfigureAwait(false);
        lock (gate)
        {
            return highest is null ? s_usual : new(highest.Controller);
        }

        Task ListenAsync(CancellationToken token) =>
            session.Short.ListenAsync("active", filters, Take, static _ => Task.CompletedTask, token);

        void Take(TopicMessage message)
        {
            if (
                FleetJson.Read(message.Payload.Span, FleetJson.Default.ControllerBirth) is { Epoch: > 0 } birth
                && (message.Topic == active || birth.Controller == s_usual.Value)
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
