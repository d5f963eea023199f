using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>A setting for the broker, with its three names.</summary>
/// <param name="Option">The name on the command line.</param>
/// <param name="ClientKey">The name in <c>flame-edge.json</c>.</param>
/// <param name="AgentKey">The name in an agent's configuration.</param>
/// <param name="Text">The setting's value.</param>
internal sealed record BrokerValue(string Option, string ClientKey, string AgentKey, string Text)
{
    /// <summary>Returns the broker's address, and all other settings that differ from their defaults. Paths are absolute.</summary>
    public static IEnumerable<BrokerValue> Of(MqttOptions mqtt)
    {
        var usual = new MqttOptions();
        BrokerValue[] all =
        [
            new("--broker", "broker", "broker.url", mqtt.Brokers.ToString()),
            new("--cluster", "cluster", "broker.cluster", mqtt.IsBalanced ? "true" : string.Empty),
            new("--prefix", "prefix", "prefix", mqtt.Prefix == usual.Prefix ? string.Empty : mqtt.Prefix),
            new("--user", "user", "broker.user", mqtt.User ?? string.Empty),
            new("--password-file", "passwordFile", "broker.passwordFile", FullPath(mqtt.PasswordFile)),
            new("--ca-file", "caFile", "broker.caFile", FullPath(mqtt.CaFile)),
            new("--cert-file", "certificateFile", "broker.certificateFile", FullPath(mqtt.CertificateFile)),
            new("--key-file", "keyFile", "broker.keyFile", FullPath(mqtt.KeyFile)),
            new("--protocol", "protocol", "broker.protocol", mqtt.Protocol == usual.Protocol ? string.Empty : mqtt.Protocol),
            new("--broker-profile", "brokerProfile", "broker.profile", FullPath(mqtt.BrokerProfile)),
        ];
        return all.Where(static value => value.Text.Length > 0);
    }

    private static string FullPath(string? file) => file is null ? string.Empty : Path.GetFullPath(file);
}
