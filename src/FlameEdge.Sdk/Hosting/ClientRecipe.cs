using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>Puts the options of a host's client together: <c>FlameEdge:Mqtt</c>, the section <c>FlameEdge:Client</c>, then the host's code.</summary>
/// <param name="parts">What the services of the host share.</param>
/// <param name="configure">What the host's code sets.</param>
internal sealed class ClientRecipe(HostedParts parts, Action<FlameEdgeClientOptions>? configure) : IStartChecked, IHostedService
{
    private Func<ValueTask> _disconnectAsync = static () => ValueTask.CompletedTask;

    /// <summary>The host's client.</summary>
    public FlameEdgeClient Open(IServiceProvider services)
    {
        var client = new FlameEdgeClient(Read(), services.GetService<ILoggerFactory>(), services.GetService<TimeProvider>());
        _disconnectAsync = client.DisposeAsync;
        return client;
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Disconnects before the embedded broker stops; afterwards it would wait for the broker.</summary>
    public async Task StopAsync(CancellationToken cancellationToken) => await _disconnectAsync();

    /// <exception cref="InvalidOperationException">A key is unknown or its value has no meaning; the message names it.</exception>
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
