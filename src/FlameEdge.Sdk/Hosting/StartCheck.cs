using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace FlameEdge.Hosting;

/// <summary>Fails a host's start, before any service runs, if a setting is wrong. The message has one line for each problem.</summary>
internal sealed class StartCheck(HostedParts parts) : IHostedLifecycleService
{
    /// <inheritdoc/>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        List<string> faults = [.. parts.Checked.SelectMany(static service => service.Faults()).Distinct()];
        if (faults.Count == 0)
        {
            var twice = parts
                .Checked.SelectMany(static service => service.Claims())
                .CountBy(static claim => claim)
                .Where(static claim => claim.Value > 1);
            faults.AddRange(
                twice.Select(static claim =>
                    $"{claim.Value} services of this host have {claim.Key.What} '{claim.Key.Value}'; give each one of its own"
                )
            );
        }

        return faults.Count == 0
            ? Task.CompletedTask
            : throw new OptionsValidationException(nameof(FlameEdge), typeof(FlameEdgeBuilder), faults);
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
}
