using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FlameEdge;

/// <summary>
/// Adds agents, a controller or a broker to a host. Methods such as <c>AddRobustRule</c> and <c>AddSelector</c> add kinds of your own. Each
/// method returns the builder.
/// </summary>
public sealed partial class FlameEdgeBuilder : IKindOwner
{
    private readonly HostedParts _parts;

    internal FlameEdgeBuilder(IServiceCollection services, IConfigurationSection section)
    {
        Services = services;
        _parts = new HostedParts(new HostedConfiguration(section), Roles);
        services.AddSingleton(this);
        services.AddSingleton<IHostedService>(provider => new StartCheck(_parts, provider));
        services
            .AddHealthChecks()
            .Add(new("flameedge-live", new ServiceHealth(_parts.Health, isReady: false), null, ["live"]))
            .Add(new("flameedge-ready", new ServiceHealth(_parts.Health, isReady: true), null, ["ready"]));
    }

    /// <summary>The host's services.</summary>
    public IServiceCollection Services { get; }

    /// <summary>The programs that roles can name. Add your own.</summary>
    public RoleCatalog Roles { get; } = StandardRoles.Catalog();

    /// <inheritdoc/>
    public KindCatalog Kinds => Roles.Kinds;

    internal HostedParts Parts => _parts;

    /// <summary>
    /// Adds an agent that joins the fleet when the host starts and leaves when it stops. Call it again to add an agent with another name.
    /// </summary>
    /// <param name="configure">Sets options in code, in addition to the configuration.</param>
    public FlameEdgeBuilder AddAgent(Action<FlameEdgeAgentOptions>? configure = null)
    {
        var options = new FlameEdgeAgentOptions();
        configure?.Invoke(options);
        var agent = new AgentRecipe(_parts, options);
        _parts.Checked.Add(agent);
        _parts.Health.Add(agent.Life);
        Services.AddSingleton<IHostedService>(services => new HostedAgent(agent, services));
        return this;
    }

    /// <summary>
    /// Adds a controller, which assigns the jobs of operators to agents. Calls that result in the same name add one controller, with the
    /// options of all.
    /// </summary>
    /// <param name="configure">Sets options in code, in addition to the section <c>FlameEdge:Controller</c>.</param>
    public FlameEdgeBuilder AddController(Action<ControllerOptions>? configure = null)
    {
        var controller = new ControllerRecipe(_parts, configure);
        _parts.Checked.Add(controller);
        _parts.Health.Add(controller);
        Services.AddSingleton<IHostedService>(services => new HostedController(controller, services));
        return this;
    }

    /// <summary>
    /// Adds a broker within this process. Agents and controllers of this host use it unless <c>FlameEdge:Mqtt:Broker</c> names another.
    /// A host has one broker, with the options of all calls.
    /// </summary>
    /// <param name="configure">Sets options in code, in addition to the section <c>FlameEdge:Broker</c>.</param>
    public FlameEdgeBuilder AddBroker(Action<EmbeddedBrokerOptions>? configure = null)
    {
        var broker = _parts.Checked.OfType<HostedBroker>().FirstOrDefault();
        if (broker is null)
        {
            broker = new(_parts);
            _parts.Checked.Add(broker);
            _parts.Health.Add(broker);
            Services.AddSingleton<IHostedService>(broker.With);
        }

        if (!_parts.IsTooLate())
        {
            broker.Configure(configure);
        }

        return this;
    }

    /// <summary>Watches a dataset of the section <c>FlameEdge:Agent:telemetry</c> and raises alarms.</summary>
    /// <param name="dataset">The dataset's name in that section.</param>
    /// <param name="configure">Sets the conditions for an alarm.</param>
    public FlameEdgeBuilder AddMonitor(string dataset, Action<MonitorSettings>? configure = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(dataset);
        var monitor = new MonitorSettings { Dataset = dataset };
        configure?.Invoke(monitor);
        if (!_parts.IsTooLate())
        {
            _parts.Monitors.Add(monitor);
        }

        return this;
    }

    /// <summary>Adds an engine of your own, preferred to ONNX Runtime. Monitors and models use the modules of a Torch engine.</summary>
    public FlameEdgeBuilder AddEngine(IEngine engine)
    {
        ArgumentNullException.ThrowIfNull(engine);
        if (!_parts.IsTooLate())
        {
            _parts.Engines.Add(engine);
        }

        return this;
    }

    /// <summary>Sets the broker, the login and other MQTT options for all agents, controllers and clients of this host.</summary>
    /// <param name="configure">Changes the options after the section <c>FlameEdge:Mqtt</c> is read. It may run several times.</param>
    public FlameEdgeBuilder ConfigureMqtt(Action<MqttOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        if (!_parts.IsTooLate())
        {
            _parts.ConfigureMqtt += configure;
        }

        return this;
    }

    /// <summary>Adds the settings of a further call of <c>AddFlameEdge</c>.</summary>
    internal FlameEdgeBuilder With(IConfigurationSection section)
    {
        _parts.Configuration.Add(section);
        return this;
    }
}
