using FlameEdge.Agent;
using FlameEdge.Control.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Hosting;

/// <summary>A controller as a service of a host.</summary>
internal sealed partial class HostedController : BackgroundService
{
    private readonly ControllerRecipe _recipe;
    private readonly ILoggerFactory _loggers;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;

    public HostedController(ControllerRecipe recipe, IServiceProvider services)
    {
        _recipe = recipe;
        _loggers = services.GetService<ILoggerFactory>() ?? NullLoggerFactory.Instance;
        _logger = _loggers.CreateLogger<HostedController>();
        _time = services.GetService<TimeProvider>() ?? TimeProvider.System;
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            var options = _recipe.Read();
            var reporter = new HostedServiceStatus($"controller '{options.Name}'", _time);
            _recipe.Parts.Running.Add(reporter);
            await new ControllerService(_recipe.Parts.ReadMqtt(), options, _loggers, _time).RunAsync(
                (controller, session) =>
                {
                    reporter.Connected(() => session.IsConnected);
                    reporter.Status("at work");
                    LogStarted(options.Name, options.State);
                    return Task.FromResult<IAsyncDisposable?>(new LoopWatch(controller, reporter, _time));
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
        catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
        {
            // The host stops now. A service manager restarts it only if the exit code reports a failure.
            Environment.ExitCode = ExitCodes.Of(exception);
            throw;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The controller '{Controller}' runs jobs and keeps them in {Folder}.")]
    private partial void LogStarted(string controller, string folder);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Why}")]
    private partial void LogWaiting(string why);
}
