using FlameEdge.Mqtt;

namespace FlameEdge;

/// <summary>How a <see cref="FlameEdgeClient"/> connects.</summary>
public sealed class FlameEdgeClientOptions
{
    /// <summary>The broker and the login.</summary>
    public MqttOptions Mqtt { get; set; } = new();

    /// <summary>The client's name at the broker; null for a random one. Set it if the broker gives rights by name.</summary>
    public string? Name { get; set; }

    /// <summary>Name of the controller that gets jobs. Unless it is set, a standby that has taken over is found too.</summary>
    public string Controller
    {
        get => NamedController ?? "controller";
        set => NamedController = value;
    }

    /// <summary>Longest time to wait for the broker, and for an answer.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The value of <see cref="Controller"/> if it was set.</summary>
    internal string? NamedController { get; private set; }

    /// <summary>The same, which the caller cannot change any more.</summary>
    internal FlameEdgeClientOptions Copy() =>
        new()
        {
            Mqtt = Mqtt.Copy(),
            Name = Name,
            NamedController = NamedController,
            Timeout = Timeout,
        };
}
