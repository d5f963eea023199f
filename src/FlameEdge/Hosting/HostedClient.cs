using Microsoft.Extensions.Hosting;

namespace FlameEdge.Hosting;

/// <summary>Connects a host's client when the host starts, and disconnects it when the host stops.</summary>
internal sealed class HostedClient(FlameEdgeClient client) : BackgroundService
{
    /// <summary>Disconnects before the embedded broker stops. A later disconnect would wait for the stopped broker.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await client.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await client.WaitForBrokerAsync(stoppingToken);
        }
        catch (ObjectDisposedException)
        {
            // The program has disposed the client, which is no reason to stop the host.
        }
    }
}
