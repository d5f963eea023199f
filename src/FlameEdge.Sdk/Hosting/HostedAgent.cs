using FlameEdge.Agent;
using FlameEdge.Agent.Serving;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Hosting;

/// <summary>An agent as a service of a host.</summary>
internal sealed partial class HostedAgent : BackgroundService
{
    private readonly AgentRecipe _recipe;
    private readonly ILoggerFactory _loggers;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;

    public HostedAgent(AgentRecipe recipe, IServiceProvider services)
    {
        recipe.Parts.Services = services;
        _recipe = recipe;
        _loggers = services.GetService<ILoggerFactory>() ?? NullLoggerFactory.Instance;
        _logger = _loggers.CreateLogger<HostedAgent>();
        _time = services.GetService<TimeProvider>() ?? TimeProvider.System;
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            var configuration = _recipe.Read();
            var settings = configuration.Settings;
            using var held = AgentFolder.Lock(settings.State);
            AgentFolder.Prepare(held, settings, LogCopied);
            var reporter = new HostedServiceStatus($"agent '{settings.Name}'", _time);
            _recipe.Parts.Running.Add(reporter);
            using var service = new AgentService(_recipe.Parts.Program, configuration, held, _loggers, setLogLevel: null, reporter, _time);
            await service.RunAsync(stoppingToken);
        }
        catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
        {
            // The host stops now. A service manager restarts it only if the exit code reports a failure.
            Environment.ExitCode = ExitCodes.Of(exception);
            throw;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{What}")]
    private partial void LogCopied(string what);
}
