using FlameEdge.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace FlameEdge.Hosting;

/// <summary>
/// A health check for all services of a host. A lost broker fails readiness but never liveness, because a restart would not help.
/// </summary>
/// <param name="isReady">True to check that all are connected, false to check that none has failed, ended or hangs.</param>
internal sealed class ServiceHealth(HostHealth health, bool isReady) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        string[] reasons = [.. health.Sources.Select(source => isReady ? source.WhyNotReady : source.WhyNotLive).OfType<string>()];
        return Task.FromResult(
            reasons.Length == 0
                ? HealthCheckResult.Healthy()
                : new HealthCheckResult(context.Registration.FailureStatus, Passwords.Hide(string.Join("; ", reasons)))
        );
    }
}
