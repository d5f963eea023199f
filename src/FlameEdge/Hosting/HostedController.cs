using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>A controller as a service of a host.</summary>
internal sealed partial class HostedController : HostedService
{
    private readonly ControllerRecipe _recipe;
    private readonly ILogger _logger;

    public HostedController(ControllerRecipe recipe, IServiceProvider services)
        : base(recipe.Life, services)
    {
        _recipe = recipe;
        _logger = Loggers.CreateLogger<HostedController>();
    }

    /// <inheritdoc/>
    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        if (_recipe.IsRepeated)
        {
            return;
        }

        var options = _recipe.Read();
        var mqtt = _recipe.Parts.ReadMqtt();
        var reporter = _recipe.Life.Start($"controller '{options.Name}'", $"{mqtt.Brokers}", mqtt, Time);
        var service = new ControllerService(mqtt, options, Loggers, Time)
        {
            StartTimeout = mqtt.StartTimeout,
            Webhook = _recipe.Parts.Configuration.ReadControllersWebhook(),
        };
        reporter.Ready();
        await service.RunAsync(
            (controller, session) =>
            {
                reporter.Connected(() => session.IsConnected);
                reporter.Status("at work");
                LogStarted(options.Name, options.State);
                return Task.FromResult<IAsyncDisposable?>(new LoopWatch(controller, reporter, Time));
            },
            why =>
            {
                reporter.Alive();
                reporter.Status($"waiting for the broker: {why}");
                LogWaiting(why);
                return Task.CompletedTask;
            },
            stoppingToken
        );
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The controller '{Controller}' runs jobs and keeps them in {Folder}.")]
    private partial void LogStarted(string controller, string folder);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Why}")]
    private partial void LogWaiting(string why);
}
