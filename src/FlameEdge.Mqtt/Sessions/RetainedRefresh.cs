using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Posts all retained messages once more when a cluster has recovered from the loss of a node.</summary>
/// <remarks>NATS may store a message of the former connection after those of the new one, and sends it only to later subscribers.</remarks>
/// <param name="originals">The messages that the broker should retain.</param>
/// <param name="publish">Publishes a retained message.</param>
internal sealed class RetainedRefresh(
    RetainedOriginals originals,
    Func<string, byte[], CancellationToken, Task<bool>> publish,
    TimeProvider time
)
{
    /// <summary>The delay between a reconnect and the refresh.</summary>
    public static readonly TimeSpan After = TimeSpan.FromSeconds(10);

    private readonly Wakeup _reconnected = new();
    private bool _wasConnected;

    /// <summary>Called when a connection becomes usable. The first connection needs no refresh.</summary>
    public void Connected()
    {
        if (_wasConnected)
        {
            _reconnected.Send();
        }

        _wasConnected = true;
    }

    /// <summary>Refreshes after each reconnect, until cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _reconnected.WaitAsync(stopping);
            await Task.Delay(After, time, stopping);
            foreach (var (topic, _) in originals.All())
            {
                await RefreshAsync(topic, stopping);
            }
        }
    }

    private async Task RefreshAsync(string topic, CancellationToken stopping)
    {
        try
        {
            await originals.PublishAgainAsync(topic, publish, stopping);
        }
        catch (ChannelException)
        {
            // The link logs the refusal.
        }
    }
}
