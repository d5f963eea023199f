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
    public static Task<bool?> IsRefusedAsync(MqttSession session, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var prefix = session.Options.Prefix;
        return IsRefusedAsync(
            session,
            new(Topic(prefix), $"{prefix}/fleet/{session.Agent.Value}/probe/rights"),
            timeout,
            cancellationToken
        );
    }

    /// <summary>The same for another topic.</summary>
    public static async Task<bool?> IsRefusedAsync(MqttSession session, Test test, TimeSpan timeout, CancellationToken cancellationToken)
    {
        bool? isRefused = null;
        try
        {
            await Deadline.TryAsync(
                timeout,
                session.Time,
                async token => isRefused = await TryAsync(session, test, timeout, token),
                cancellationToken
            );
        }
        catch (Exception error) when (ConnectionTrouble.Is(error) && !cancellationToken.IsCancellationRequested)
        {
            // The connection failed before the write.
        }

        return isRefused;
    }

    private static async Task<bool?> TryAsync(MqttSession session, Test test, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var options = session.Options;
        var name = session.Agent.Value;
        var (forbidden, own, isOfReading) = test;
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
        var hearsOwn = (await client.Connection.TrySubscribeAsync([own], cancellationToken)).Count == 0;
        var hearsForbidden = await MayReadAsync(client, forbidden, cancellationToken);
        if (!hearsForbidden && (isOfReading || client.Connection.Lost.IsCancellationRequested))
        {
            await client.Connection.CloseAsync(timeout);
            return isOfReading ? true : null;
        }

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

        var isBack = hearsOwn && hearsForbidden && await client.HasAsync(own, 1, timeout, cancellationToken);
        await client.Connection.CloseAsync(timeout);
        return client.CountOf(forbidden) > 0 ? false
            : isBack ? true
            : null;
    }

    private static async Task<bool> MayReadAsync(ProbeClient client, string topic, CancellationToken cancellationToken)
    {
        try
        {
            return (await client.Connection.TrySubscribeAsync([topic], cancellationToken)).Count == 0;
        }
        catch (Exception error) when (ConnectionTrouble.Is(error) && !cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>A message that should not come back to its sender.</summary>
    /// <param name="Forbidden">Its topic.</param>
    /// <param name="Own">A topic that the sender may write and read.</param>
    /// <param name="IsOfReading">True if a refused subscription also counts as the refusal.</param>
    internal readonly record struct Test(string Forbidden, string Own, bool IsOfReading = false);
}
