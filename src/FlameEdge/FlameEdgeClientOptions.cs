using FlameEdge.Models;
using FlameEdge.Mqtt;

namespace FlameEdge;

/// <summary>How a <see cref="FlameEdgeClient"/> connects.</summary>
public sealed class FlameEdgeClientOptions
{
    private List<IEngine> _engines = [];

    /// <summary>The broker and the login.</summary>
    public MqttOptions Mqtt { get; set; } = new();

    /// <summary>The client's name at the broker; null for a random one. Set it if the broker gives rights by name.</summary>
    public string? Name { get; set; }

    /// <summary>
    /// The name of the controller that receives jobs. If it is not set, the client also finds a standby controller that has taken over.
    /// </summary>
    public string Controller
    {
        get => NamedController ?? "controller";
        set => NamedController = value;
    }

    /// <summary>The timeout for connecting to the broker and for each answer.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>A <c>TorchEngine</c> with your modules, so that fetched models of <c>kind: torch</c> can predict.</summary>
    /// <remarks>The client of a host also has the engines of <see cref="FlameEdgeBuilder.AddEngine"/>.</remarks>
    public IList<IEngine> Engines => _engines;

    /// <summary>The value of <see cref="Controller"/> if it was set.</summary>
    internal string? NamedController { get; private set; }

    /// <summary>Returns a copy that the caller's later changes do not affect.</summary>
    internal FlameEdgeClientOptions Copy() =>
        new()
        {
            Mqtt = Mqtt.Copy(),
            Name = Name,
            NamedController = NamedController,
            Timeout = Timeout,
            _engines = [.. _engines],
        };
}
