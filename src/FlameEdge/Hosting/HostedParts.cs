using System.Runtime.CompilerServices;
using FlameEdge.Feeding;
using FlameEdge.FromCode;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Onnx;
using FlameEdge.Running;
using FlameEdge.Tasklets;

namespace FlameEdge.Hosting;

/// <summary>
/// The objects that the services of one host share: its configuration, its roles and kinds, and the additions of its code.
/// </summary>
/// <param name="configuration">The host's configuration.</param>
/// <param name="roles">The programs of its workers.</param>
internal sealed class HostedParts(HostedConfiguration configuration, RoleCatalog roles)
{
    private readonly Lock _gate = new();
    private HostParts? _program;

    public HostedConfiguration Configuration => configuration;

    /// <summary>The host's services, once it starts.</summary>
    public IServiceProvider Services
    {
        get => field ?? throw new InvalidOperationException("the host has not started");
        set;
    }

    /// <summary>Engines besides ONNX Runtime.</summary>
    public List<IEngine> Engines { get; } = [];

    /// <summary>The monitors that the host's code adds.</summary>
    public List<MonitorSettings> Monitors { get; } = [];

    /// <summary>The services whose settings are checked before the host starts.</summary>
    public List<IStartChecked> Checked { get; } = [];

    /// <summary>The readings that the host's code writes; null if it has no dataset for them.</summary>
    public ReadingFeed? Readings { get; set; }

    /// <summary>The parts that the health checks ask.</summary>
    public HostHealth Health { get; } = new();

    /// <summary>Changes the MQTT options of all services, after the configuration is read.</summary>
    public Action<MqttOptions>? ConfigureMqtt { get; set; }

    /// <summary>Logs a warning. It is null until the host starts.</summary>
    public Action<string>? Warn { get; set; }

    /// <summary>The embedded broker's address; null if there is none.</summary>
    public Uri? EmbeddedBroker { get; set; }

    /// <summary>The roles and engines of workers. All engines must be added before the first use.</summary>
    public HostParts Program
    {
        get
        {
            // Agents start side by side, and the first use registers the engines as kinds.
            lock (_gate)
            {
                return _program ??= HostParts.With(roles, [.. Engines.Append(new OnnxEngine()).DistinctBy(static engine => engine.Name)]);
            }
        }
    }

    /// <summary>The datasets that the host's code provides.</summary>
    public NamedDatasets Datasets { get; } = new();

    /// <summary>
    /// Reads the MQTT options of the host's services. The default broker is the embedded one, which has an address after it has started.
    /// </summary>
    /// <exception cref="InvalidOperationException">The section <c>FlameEdge:Mqtt</c> cannot be read; the message names the key.</exception>
    public MqttOptions ReadMqtt()
    {
        var options = configuration.ReadMqtt();
        if (!configuration.NamesBroker)
        {
            options.Broker = EmbeddedBroker ?? options.Broker;
        }

        ConfigureMqtt?.Invoke(options);
        return options is { Password: not null, PasswordFile: not null }
            ? throw new InvalidOperationException($"{MqttOptions.SectionName} has both Password and PasswordFile; remove one")
            : options;
    }

    /// <summary>Returns true, and logs a warning, if the host has started and a method of the builder therefore has no effect.</summary>
    public bool IsTooLate([CallerMemberName] string method = "")
    {
        Warn?.Invoke($"{method} has no effect, because the host has started. Call it before the start.");
        return Warn is not null;
    }
}
