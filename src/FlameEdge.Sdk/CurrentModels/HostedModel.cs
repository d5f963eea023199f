using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.CurrentModels;

/// <summary>Follows a job while its host runs. The model stays usable until the host is disposed, for requests that are still running.</summary>
internal sealed class HostedModel(string job, IServiceProvider services) : BackgroundService
{
    private ModelFollower? _follower;

    /// <summary>Opens the stored copy before the host's later services start.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        _follower = services.GetRequiredKeyedService<ModelFollower>(job);
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => _follower!.RunAsync(stoppingToken); // Set at the start.
}
