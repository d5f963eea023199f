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
    /// <remarks>
    /// A further call returns the same builder, and adds its settings. If two calls give different values for a key, the start fails.
    /// </remarks>
    /// <param name="services">The host's services.</param>
    /// <param name="configuration">
    /// The host's configuration, whose section <c>FlameEdge</c> is used. You can also pass the section itself.
    /// </param>
    public static FlameEdgeBuilder AddFlameEdge(this IServiceCollection services, IConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(configuration);
        var section = configuration as IConfigurationSection ?? configuration.GetSection(nameof(FlameEdge));
        var earlier = services
            .Where(static service => service.ServiceType == typeof(FlameEdgeBuilder) && !service.IsKeyedService)
            .Select(static service => service.ImplementationInstance)
            .OfType<FlameEdgeBuilder>()
            .FirstOrDefault();
        return earlier?.With(section) ?? new(services, section);
    }
}
