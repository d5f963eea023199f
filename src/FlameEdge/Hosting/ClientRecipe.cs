using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>Builds the options of a hosted client from <c>FlameEdge:Mqtt</c>, then <c>FlameEdge:Client</c>, then the host's code.</summary>
internal sealed class ClientRecipe(HostedParts parts) : IStartChecked, IHealthSource
{
    private Action<FlameEdgeClientOptions>? _configure;
    private volatile FlameEdgeClient? _client;

    /// <summary>False if only models use the client. They are ready with their stored copies.</summary>
    public bool CountsForHealth { get; set; }

    /// <inheritdoc/>
    public string? WhyNotReady =>
        !CountsForHealth || _client is { IsConnected: true } ? null
        : _client?.ConnectFault is { } why ? $"the client: waiting for the broker: {why}"
        : "the client: waiting for the broker";

    /// <summary>Adds options from the host's code.</summary>
    public void Configure(Action<FlameEdgeClientOptions>? configure) => _configure += configure;

    /// <summary>Creates the host's client.</summary>
    public FlameEdgeClient Open(IServiceProvider services)
    {
        var client = new FlameEdgeClient(Read, isPatient: true, services.GetService<ILoggerFactory>(), services.GetService<TimeProvider>());
        return _client = client; // The host's services dispose it.
    }

    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public FlameEdgeClientOptions Read()
    {
        var options = new FlameEdgeClientOptions { Mqtt = parts.ReadMqtt() };
        parts.Configuration.ReadClient(options);
        _configure?.Invoke(options);
        parts.Engines.ForEach(options.Engines.Add);
        return options.Copy();
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => HostFaults.Of(() => Read());

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims() => [];
}
