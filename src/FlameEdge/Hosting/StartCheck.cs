using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace FlameEdge.Hosting;

/// <summary>
/// Fails a host's start, before any service runs, if a setting is wrong. The message has one line for each problem. It logs a warning for
/// each setting that has no effect.
/// </summary>
internal sealed partial class StartCheck : IHostedLifecycleService
{
    private readonly HostedParts _parts;
    private readonly ILogger _logger;

    public StartCheck(HostedParts parts, IServiceProvider services)
    {
        parts.Services = services;
        _parts = parts;
        _logger = services.GetService<ILogger<FlameEdgeBuilder>>() ?? NullLogger<FlameEdgeBuilder>.Instance;
    }

    /// <inheritdoc/>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        List<string> faults =
        [
            .. _parts.Configuration.Conflicts(),
            .. _parts.Checked.SelectMany(static service => service.Faults()).Distinct(),
        ];
        if (faults.Count == 0)
        {
            var twice = _parts
                .Checked.SelectMany(static service => service.Claims())
                .CountBy(static claim => claim)
                .Where(static claim => claim.Value > 1);
            faults.AddRange(
                twice.Select(static claim =>
                    $"{claim.Value} services of this host have {claim.Key.What} '{claim.Key.Value}'; give each one of its own"
                )
            );
        }

        if (faults.Count > 0)
        {
            throw new OptionsValidationException(nameof(FlameEdge), typeof(FlameEdgeBuilder), faults);
        }

        _parts.Warn = LogUnused;
        foreach (var warning in UnusedSettings.Of(_parts).Concat(_parts.Checked.SelectMany(static one => one.Warnings())).Distinct())
        {
            LogUnused(warning);
        }

        return Task.CompletedTask;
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
    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Warning, Message = "{What}")]
    private partial void LogUnused(string what);
}
