using FlameEdge;
using Microsoft.Extensions.Configuration;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Adds FlameEdge to a host.</summary>
public static class FlameEdgeServices
{
    /// <summary>
    /// Adds FlameEdge to a host, which then runs what you add to the builder. If settings are wrong, the host's start fails with an error
    /// that names each key.
    /// </summary>
    /// <param name="services">The host's services.</param>
    /// <param name="configuration">
    /// The host's configuration, whose section <c>FlameEdge</c> is used. You can also pass the section itself.
    /// </param>
    public static FlameEdgeBuilder AddFlameEdge(this IServiceCollection services, IConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(configuration);
        return new(services, configuration is IConfigurationSection section ? section : configuration.GetSection(nameof(FlameEdge)));
    }
}
