using FlameEdge.Hosting;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.CurrentModels;

/// <summary>Builds the follower of a hosted model from the section <c>FlameEdge:Models</c>, then the host's code.</summary>
internal sealed class ModelRecipe(HostedParts parts, string job) : IStartChecked, IHealthSource
{
    private Action<CurrentModelOptions>? _configure;
    private volatile ModelFollower? _follower;

    public string Job => job;

    /// <summary>A model with a stored copy is ready without the broker.</summary>
    public string? WhyNotReady =>
        _follower is { Model.Version: not null } ? null : $"the model of '{job}': {_follower?.WhyNone ?? "starting"}";

    /// <inheritdoc/>
    public string? WhyNotLive => Life.WhyNotLive;

    /// <summary>Records the end of following the job.</summary>
    public ServiceLife Life { get; } = new($"the model of '{job}'");

    /// <summary>Adds options from the host's code.</summary>
    public void Configure(Action<CurrentModelOptions>? configure) => _configure += configure;

    /// <summary>Creates the follower, with the stored copy in use.</summary>
    public ModelFollower Open(IServiceProvider services)
    {
        var options = Read();

        // Two programs of one user may follow jobs of the same name in different fleets.
        var program = SafeName.From(services.GetService<IHostEnvironment>()?.ApplicationName ?? string.Empty) ?? "program";
        var folder = options.State is { Length: > 0 } given ? given : Path.Combine(HostedState.FolderOf("models"), program);
        var follower = new ModelFollower(
            job,
            options.Group,
            services.GetRequiredService<FlameEdgeClient>().VersionsOf(job),
            new(folder, job, options.Group),
            services.GetService<TimeProvider>() ?? TimeProvider.System,
            services.GetService<ILogger<CurrentModel>>() ?? NullLogger<CurrentModel>.Instance
        );
        return _follower = follower; // The host's services dispose it.
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => HostFaults.Of(() => Read());

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims() => [];

    private CurrentModelOptions Read()
    {
        var options = new CurrentModelOptions();
        parts.Configuration.Root.GetSection("Models").Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
        _configure?.Invoke(options);
        options.Group = string.IsNullOrEmpty(options.Group) ? null : options.Group;
        return options.Group is null || SafeName.IsSafe(options.Group)
            ? options
            : throw new InvalidOperationException(
                $"the model of '{job}' has the group '{options.Group}'; write its name as 'flame-edge job show {job}' lists it"
            );
    }
}
