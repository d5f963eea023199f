using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Systemd;
using FlameEdge.Diagnostics;
using FlameEdge.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.Agent.Serving;

/// <summary>Runs the agent in an otherwise empty host. The default providers of a host would cost memory and start-up time.</summary>
internal static class ServeHost
{
    private static readonly TimeSpan s_shutdownBound = TimeSpan.FromSeconds(9);

    /// <summary>Runs the agent until it is cancelled or receives a stop signal.</summary>
    /// <exception cref="TopologyException">The configuration cannot work; the message has a line for each problem.</exception>
    public static async Task RunAsync(
        HostParts parts,
        AgentConfiguration configuration,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        if (configuration.Faults is { Count: > 0 } faults)
        {
            throw new TopologyException(string.Join("; ", faults));
        }

        PrivateFiles.KeepNewFiles();
        using var held = AgentFolder.Lock(configuration.Settings.State);
        AgentFolder.Prepare(held, configuration.Settings, line => error.WriteLine($"warning: {line}"));
        using var loggers = new Loggers(error) { MinLevel = configuration.Settings.LogLevel };
        var notifier = SystemdReporter.OfEnvironment();
        using var service = new AgentService(parts, configuration, held, loggers, level => loggers.MinLevel = level, notifier, parts.Time);
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Services.Configure<HostOptions>(static options => options.ShutdownTimeout = s_shutdownBound);
        builder.Services.AddSingleton<IHostedService>(service);
        using (var host = builder.Build())
        {
            await host.RunAsync(cancellationToken);
        }

        // If the service ended with a failure, throw it so that the process reports it.
        await (service.ExecuteTask ?? Task.CompletedTask);
    }
}
