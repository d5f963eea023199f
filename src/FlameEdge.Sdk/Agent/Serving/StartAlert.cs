using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Hosting.Agents;
using FlameEdge.Mqtt;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Serving;

/// <summary>Publishes an alert when an agent cannot join its fleet because it cannot store its incarnation.</summary>
/// <remarks>
/// Without the alert, the broker would keep the state of the previous run. Like the MQTT will, the alert has incarnation 0.
/// </remarks>
internal sealed class StartAlert(MqttSession session, TimeProvider time)
{
    private static readonly TimeSpan s_postLimit = TimeSpan.FromSeconds(5);
    private bool _isPosted;
    private ConnectionLoss? _postedAfter;

    /// <summary>Publishes the alert once, and again after each lost connection.</summary>
    public async Task PostAsync(string why, CancellationToken cancellationToken)
    {
        if (_isPosted && _postedAfter == session.LastLoss)
        {
            return;
        }

        var state = new AgentState
        {
            Agent = session.Agent.Value,
            Incarnation = 0,
            State = AgentCondition.Alert,
            Reason = why,
        };
        var topic = BulletinTopic.OfFleet(session.Agent, BulletinKind.State);
        _postedAfter = session.LastLoss;
        try
        {
            _isPosted = await Deadline.TryAsync(
                s_postLimit,
                time,
                token => session.Bulletin.PostAsync(topic, NoticeSize.Fit(state), token),
                cancellationToken
            );
        }
        catch (Diagnostics.ChannelException)
        {
            // The connection has logged the refusal.
            _isPosted = true;
        }
    }
}
