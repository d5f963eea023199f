using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Configuration;

/// <summary>The keys below <c>sensorBroker</c>. None falls back to <c>broker</c>, so a login never goes to another broker.</summary>
internal static class SensorBrokerKeys
{
    public const string Name = "sensorBroker";
    private const string Url = $"{Name}.url";

    public static IReadOnlyList<ConfigKey> All { get; } =
    [
        new(Url, "none", "address of the sensors' broker, if they do not use the fleet's", (value, to) =>
            Of(to).Brokers = ConfigKeys.Url(value, Name) ?? Of(to).Brokers
        ),
        new($"{Name}.user", "the agent's name, if there is a password", "user name at the sensors' broker", (value, to) =>
            Of(to).User = value.Text(isFit: static text => text.Length > 0)
        ),
        new($"{Name}.passwordFile", "none", "file whose first line is the password for that broker", (value, to) =>
            Of(to).PasswordFile = ConfigKeys.File(value)
        ),
        new($"{Name}.caFile", "those of the system", "PEM file with the authorities for that broker's certificate", (value, to) =>
            Of(to).CaFile = ConfigKeys.File(value)
        ),
        new($"{Name}.certificateFile", "none", "PEM file with the agent's certificate for that broker", (value, to) =>
            Of(to).CertificateFile = ConfigKeys.File(value)
        ),
        new($"{Name}.keyFile", "none", "PEM file with the private key of that certificate", (value, to) =>
            Of(to).KeyFile = ConfigKeys.File(value)
        ),
        new($"{Name}.protocol", "auto", "version of MQTT at the sensors' broker", (value, to) =>
            Of(to).Protocol = value.OneOf(["auto", "5", "3.1.1"]) ?? Of(to).Protocol
        ),
        new($"{Name}.keepAliveSeconds", "10; 4 in a cluster", "seconds of silence after which the agent pings that broker", (value, to) =>
            Of(to).KeepAlive = TimeSpan.FromSeconds(value.Whole(1, 65535) ?? MqttOptions.UsualKeepAliveSeconds)
        ),
        new(
            $"{Name}.alarms",
            "false",
            "true to publish states and alarms at the sensors' broker too, and to accept acknowledge, pause and resume from its clients",
            (value, to) =>
            {
                to.HasSiteAlarms = value.Flag() ?? false;
                if (to.HasSiteAlarms)
                {
                    Of(to);
                }
            }
        ),
    ];

    /// <summary>The problem of keys that do not fit together; null for none.</summary>
    public static ConfigProblem? ProblemOf(AgentSettings settings, IReadOnlyDictionary<string, ConfigValue> values)
    {
        if (settings.SensorBroker is not { } options)
        {
            return null;
        }

        var first = All.First(key => values.ContainsKey(key.Path)).Path;
        var fault = first == Url ? FaultOf(options) : $"the address is missing; add {Url}, such as mqtt://localhost";
        return fault is null ? null : new(first, $"{values[first].Place}: {Name}: {fault}");
    }

    /// <summary>Why the options contradict each other; null if they do not.</summary>
    public static string? FaultOf(MqttOptions options)
    {
        try
        {
            options.RequireUsable();
            return null;
        }
        catch (ChannelException error)
        {
            return error.Message;
        }
    }

    private static MqttOptions Of(AgentSettings settings) => settings.SensorBroker ??= new();
}
