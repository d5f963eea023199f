using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>Builds the options of a hosted client from <c>FlameEdge:Mqtt</c>, then <c>FlameEdge:Client</c>, then the host's code.</summary>
/// <param name="configure">Sets options from the host's code.</param>
internal sealed class ClientRecipe(HostedParts parts, Action<FlameEdgeClientOptions>? configure) : IStartChecked, IHostedService
{
    private Func<ValueTask> _disconnectAsync = static () => ValueTask.CompletedTask;

    /// <summary>Creates the host's client.</summary>
    public FlameEdgeClient Open(IServiceProvider services)
    {
        var client = new FlameEdgeClient(Read(), services.GetService<ILoggerFactory>(), services.GetService<TimeProvider>());
        _disconnectAsync = client.DisposeAsync;
        return client;
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Disconnects before the embedded broker stops. A later disconnect would wait for the stopped broker.</summary>
    public async Task StopAsync(CancellationToken cancellationToken) => await _disconnectAsync();

    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public FlameEdgeClientOptions Read()
    {
        var options = new FlameEdgeClientOptions { Mqtt = parts.ReadMqtt() };
        parts.Configuration.ReadClient(options);
        configure?.Invoke(options);
        return options;
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => HostFaults.Of(() => Read());

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims() => [];
}
