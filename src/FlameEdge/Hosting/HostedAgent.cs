using FlameEdge.Agent.Serving;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>An agent as a service of a host.</summary>
internal sealed partial class HostedAgent : HostedService
{
    private readonly AgentRecipe _recipe;
    private readonly ILogger _logger;

    public HostedAgent(AgentRecipe recipe, IServiceProvider services)
        : base(recipe.Life, services)
    {
        _recipe = recipe;
        _logger = Loggers.CreateLogger<HostedAgent>();
    }

    /// <inheritdoc/>
    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        var configuration = _recipe.Read();
        var settings = configuration.Settings;
        var reporter = _recipe.Life.Start($"agent '{settings.Name}'", $"{settings.Broker.Url}", settings.HostMqtt ?? new(), Time);
        using var held = AgentFolder.Lock(settings.State);
        AgentFolder.Prepare(held, settings, LogCopied);
        configuration = _recipe.Readings?.Restore(configuration) ?? configuration;
        using var service = new AgentService(_recipe.Parts.Program, configuration, held, Loggers, setLogLevel: null, reporter, Time)
        {
            Readings = _recipe.Readings,
        };
        await service.RunAsync(stoppingToken);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{What}")]
    private partial void LogCopied(string what);
}
