using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Settings;

/// <summary>A broker option whose value can also come from an environment variable or a settings file.</summary>
/// <param name="Option">The option's name on the command line.</param>
/// <param name="Key">Its key in a settings file.</param>
/// <param name="AgentKey">Its key in an agent's configuration; empty if it is not about the connection.</param>
/// <param name="ValueOf">Its value in a connection's options, or null if that is the default.</param>
internal sealed record ClientSetting(string Option, string Key, string AgentKey = "", Func<MqttOptions, string?>? ValueOf = null)
{
    /// <summary>All options that a variable or a settings file can set. docs/reference/commands.md is generated from them.</summary>
    public static IReadOnlyList<ClientSetting> All { get; } =
    [
        new("--broker", "broker", "broker.url", static mqtt => mqtt.Brokers.ToString()),
        new("--ca-file", "caFile", "broker.caFile", static mqtt => mqtt.CaFile) { IsFile = true, NeedsTls = true },
        new("--cert-file", "certificateFile", "broker.certificateFile", static mqtt => mqtt.CertificateFile)
        {
            IsFile = true,
            NeedsTls = true,
            Partner = "--key-file",
        },
        new("--key-file", "keyFile", "broker.keyFile", static mqtt => mqtt.KeyFile)
        {
            IsFile = true,
            NeedsTls = true,
            Partner = "--cert-file",
        },
        new("--user", "user", "broker.user", static mqtt => mqtt.User) { Partner = "--password-file" },
        new("--password-file", "passwordFile", "broker.passwordFile", static mqtt => mqtt.PasswordFile)
        {
            IsFile = true,
            Partner = "--user",
        },
        new("--name", "name"),
        new("--controller", "controller"),
        new("--prefix", "prefix", "prefix", static mqtt => mqtt.Prefix == "flameedge" ? null : mqtt.Prefix),
        new("--policy", "policy") { IsFile = true },
        new("--protocol", "protocol", "broker.protocol", static mqtt => mqtt.Protocol == "auto" ? null : mqtt.Protocol),
        new("--broker-profile", "brokerProfile", "broker.profile", static mqtt => mqtt.BrokerProfile) { IsFile = true },
        new("--cluster", "cluster", "broker.cluster", static mqtt => mqtt.IsBalanced ? "true" : null),
    ];

    /// <summary>The name of the environment variable for the option.</summary>
    public string Variable => $"FLAMEEDGE_{Option[2..].Replace('-', '_').ToUpperInvariant()}";

    /// <summary>True if the value is a path. In a settings file, a relative path starts at the file's folder.</summary>
    public bool IsFile { get; init; }

    /// <summary>True if the option applies only with TLS.</summary>
    public bool NeedsTls { get; init; }

    /// <summary>A related option. If the command line has that option, this one is not taken from variables or the settings file.</summary>
    public string? Partner { get; init; }

    /// <summary>The broker's address, and all other settings that differ from their defaults. Paths are absolute.</summary>
    public static IEnumerable<(ClientSetting Setting, string Text)> Of(MqttOptions mqtt) =>
        from setting in All
        let text = setting.ValueOf?.Invoke(mqtt)
        where !string.IsNullOrEmpty(text)
        select (setting, setting.IsFile ? Path.GetFullPath(text) : text);
}
