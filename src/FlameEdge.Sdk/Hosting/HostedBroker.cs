using FlameEdge.Mqtt;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>A broker within a host. It starts before all other services of the host and stops after them.</summary>
/// <param name="parts">Receives the broker's address.</param>
/// <param name="configure">Sets options from the host's code.</param>
internal sealed class HostedBroker(HostedParts parts, Action<EmbeddedBrokerOptions>? configure) : IHostedLifecycleService, IStartChecked
{
    private ILogger<EmbeddedBroker>? _logger;
    private EmbeddedBroker? _broker;

    public HostedBroker With(IServiceProvider services)
    {
        _logger = services.GetService<ILogger<EmbeddedBroker>>();
        return this;
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => HostFaults.Of(() => Read());

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims() => [];

    /// <inheritdoc/>
    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        try
        {
            _broker = await EmbeddedBroker.StartAsync(Read(), _logger);
            parts.EmbeddedBroker = _broker.Uri;
        }
        catch (Exception exception)
        {
            Environment.ExitCode = Agent.ExitCodes.Of(exception);
            throw;
        }
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public async Task StoppedAsync(CancellationToken cancellationToken)
    {
        if (_broker is not null)
        {
            await _broker.DisposeAsync();
        }
    }

    private EmbeddedBrokerOptions Read()
    {
        var options = new EmbeddedBrokerOptions();
        parts.Configuration.ReadBroker(options);
        configure?.Invoke(options);
        return options;
    }
}
