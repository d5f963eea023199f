using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace FlameEdge.Hosting;

/// <summary>
/// A health check for all services of a host. A lost broker fails readiness but never liveness, because a restart would not help.
/// </summary>
/// <param name="parts">The services.</param>
/// <param name="isReady">True to check the connection, false to check that the main loops run.</param>
internal sealed class ServiceHealth(HostedParts parts, bool isReady) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        HostedServiceStatus[] failing = [.. parts.Running.Where(service => isReady ? !service.IsReady : !service.IsLive)];
        return Task.FromResult(
            failing.Length == 0
                ? HealthCheckResult.Healthy()
                : new HealthCheckResult(
                    context.Registration.FailureStatus,
                    string.Join("; ", failing.Select(static service => service.Text))
                )
        );
    }
}
