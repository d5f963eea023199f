using FlameEdge.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.CurrentModels;

/// <summary>Follows a job while its host runs. The model stays usable until the host is disposed, for requests that still run.</summary>
internal sealed class HostedModel : HostedService
{
    private readonly Lazy<ModelFollower> _follower;

    public HostedModel(ModelRecipe model, IServiceProvider services)
        : base(model.Life, services) => _follower = new(() => services.GetRequiredKeyedService<ModelFollower>(model.Job));

    /// <summary>Opens the stored copy before the host's later services start.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        _ = _follower.Value;
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    protected override Task RunAsync(CancellationToken stoppingToken) => _follower.Value.RunAsync(stoppingToken);
}
