using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Serving;
using FlameEdge.Hosting;
using FlameEdge.Running;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary>The agent inside <c>watch</c>. It has the same code and state as <c>flame-edge-agent serve</c>.</summary>
internal sealed class GatewayAgent : IDisposable
{
    private readonly Loggers _loggers;
    private readonly AgentService _service;

    /// <param name="parts">The program's engines and roles.</param>
    /// <param name="configuration">A configuration without faults.</param>
    /// <param name="held">The lock of the agent's state.</param>
    /// <param name="error">Receives the agent's log.</param>
    /// <param name="finds">The search for sensors; null without one.</param>
    public GatewayAgent(
        HostParts parts,
        AgentConfiguration configuration,
        FolderLock held,
        TextWriter error,
        TimeProvider time,
        IServiceReporter status,
        FoundSensors? finds = null
    )
    {
        var settings = configuration.Settings;
        PrivateFiles.KeepNewFiles();
        AgentFolder.Prepare(held, settings, line => error.WriteLine($"warning: {line}"));
        _loggers = new(error) { MinLevel = settings.LogLevel };
        _service = new(parts, configuration, held, _loggers, level => _loggers.MinLevel = level, status, time)
        {
            Found = finds is null ? null : finds.Latest,
        };
    }

    /// <summary>Runs until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => Task.Run(() => _service.RunAsync(cancellationToken), cancellationToken);

    /// <summary>Adds datasets to the running agent. The agent keeps the windows of its existing datasets.</summary>
    public void Change(AgentConfiguration configuration) => _service.Change(configuration);

    /// <inheritdoc/>
    public void Dispose()
    {
        _service.Dispose();
        _loggers.Dispose();
    }
}
