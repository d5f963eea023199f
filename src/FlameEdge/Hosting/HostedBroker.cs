using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Embedded;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>A broker within a host. It starts before all other services of the host and stops after them.</summary>
/// <param name="parts">Receives the broker's address.</param>
internal sealed class HostedBroker(HostedParts parts) : IHostedLifecycleService, IStartChecked, IHealthSource
{
    private const string Name = "the embedded broker";

    private Action<EmbeddedBrokerOptions>? _configure;
    private volatile bool _hasStarted;
    private volatile string? _end;
    private ILogger<EmbeddedBroker>? _logger;
    private EmbeddedBroker? _broker;

    /// <inheritdoc/>
    public string? WhyNotReady => _end ?? (_hasStarted ? null : $"{Name}: has not started");

    /// <inheritdoc/>
    public string? WhyNotLive => _end;

    /// <summary>Adds options from the host's code. They apply in the order of the calls.</summary>
    public void Configure(Action<EmbeddedBrokerOptions>? configure) => _configure += configure;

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
            _hasStarted = true;
        }
        catch (Exception exception)
        {
            _end = $"{Name}: has failed: {exception.Message}";
            HostExit.Fail(exception);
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
            _end = $"{Name}: has stopped";
            await _broker.DisposeAsync();
        }
    }

    private EmbeddedBrokerOptions Read()
    {
        var options = new EmbeddedBrokerOptions();
        parts.Configuration.ReadBroker(options);
        _configure?.Invoke(options);
        return EmbeddedPasswords.FaultOf(options) is { } fault ? throw new InvalidOperationException(fault) : options;
    }
}
