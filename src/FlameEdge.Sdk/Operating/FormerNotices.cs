using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Operating;

/// <summary>What a retired device has left at the broker: life sign, presence, notices of jobs.</summary>
internal static class FormerNotices
{
    // Retained messages come in one go after a subscription; silence of this length is their end.
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(1);

    // A device has a few for each job; the rest is cleared when it is retired again.
    private const int Most = 10_000;

    /// <summary>Takes all of it down.</summary>
    /// <param name="session">A connection of a controller.</param>
    /// <param name="prefix">The first level of every topic.</param>
    /// <param name="agent">The device.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public static async Task TakeDownAsync(MqttSession session, string prefix, AgentId agent, CancellationToken cancellationToken)
    {
        await TakeDownAsync(session, [$"{prefix}/fleet/{agent}/alive"], [$"{prefix}/fleet/{agent}/+", $"{prefix}/here/+/+/+/{agent}/+", $"{prefix}/job/+/{agent}/+"], cancellationToken);
        try
        {
            await TakeDownAsync(session, [], [$"{prefix}/live/{agent}/#", $"homeassistant/device/{agent}/+/config"], cancellationToken);
        }
        catch (ChannelException)
        {
            // Rights that were made out before there were monitors do not cover this, and then there is nothing.
        }
    }

    // Some brokers send nothing retained for a wildcard, so topics that are known are passed in.
    private static async Task TakeDownAsync(MqttSession session, HashSet<string> found, IReadOnlyList<string> filters, CancellationToken cancellationToken)
    {
        using var silence = new Deadline(Quiet, TimeProvider.System, cancellationToken);
        try
        {
            await foreach (var message in session.Own.WatchAsync(filters, silence.Token))
            {
                if (message.IsRetained && found.Count < Most && found.Add(message.Topic))
                {
                    silence.Restart(Quiet);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // That was all.
        }

        foreach (var topic in found)
        {
            await session.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, cancellationToken);
        }
    }
}
