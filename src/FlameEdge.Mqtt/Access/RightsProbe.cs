using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Probing;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Access;

/// <summary>Publishes one message that the fleet's rights forbid. The message is not retained, and no program acts on its topic.</summary>
internal static class RightsProbe
{
    /// <summary>
    /// The forbidden topic. No member's name has an underscore, so no member owns it, but operators may read all of <c>fleet</c>.
    /// </summary>
    public static string Topic(string prefix) => $"{prefix}/fleet/no_member/probe/rights";

    /// <summary>True if the broker refuses or drops the message, false if it delivers it, null if the test had no result.</summary>
    /// <remarks>It uses a connection of its own, because some brokers end the connection to refuse.</remarks>
    public static async Task<bool?> IsRefusedAsync(MqttSession session, TimeSpan timeout, CancellationToken cancellationToken)
    {
        bool? isRefused = null;
        try
        {
            await Deadline.TryAsync(
                timeout,
                session.Time,
                async token => isRefused = await TryAsync(session, timeout, token),
                cancellationToken
            );
        }
        catch (Exception error) when (ConnectionTrouble.Is(error) && !cancellationToken.IsCancellationRequested)
        {
            // The connection failed before the write.
        }

        return isRefused;
    }

    private static async Task<bool?> TryAsync(MqttSession session, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var options = session.Options;
        var name = session.Agent.Value;
        var forbidden = Topic(options.Prefix);
        var own = $"{options.Prefix}/fleet/{name}/probe/rights";
        var version = options.Versions.First(options.ProtocolWanted);
        await using var client = await ProbeClient.ConnectAsync(
            options,
            name,
            $"{name}_rights",
            version,
            will: null,
            isLasting: false,
            TimeSpan.Zero,
            session.Time,
            cancellationToken
        );
        var refusals = await client.Connection.TrySubscribeAsync([forbidden, own], cancellationToken);
        try
        {
            // MQTT 3.1.1 also acknowledges dropped messages. If the second message comes back without the first, the first was dropped.
            await client.PublishAsync(forbidden, "doctor").WaitAsync(cancellationToken);
            await client.PublishAsync(own, "doctor").WaitAsync(cancellationToken);
        }
        catch (Exception error) when (ConnectionTrouble.Is(error) && !cancellationToken.IsCancellationRequested)
        {
            return client.CountOf(forbidden) > 0 ? false
                : error is MqttRefusedException { IsTemporary: true } ? null
                : true;
        }

        var isBack = refusals.Count == 0 && await client.HasAsync(own, 1, timeout, cancellationToken);
        await client.Connection.CloseAsync(timeout);
        return client.CountOf(forbidden) > 0 ? false
            : isBack ? true
            : null;
    }
}
