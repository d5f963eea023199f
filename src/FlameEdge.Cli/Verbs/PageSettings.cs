using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Verbs;

/// <summary>The address, password and TLS files of the page.</summary>
/// <param name="Port">The page's port, if the user has chosen one.</param>
internal sealed record PageSettings(int? Port)
{
    public string? Address { get; init; }

    public bool IsAddressGiven { get; init; }

    public string? PasswordFile { get; init; }

    public string? CertificateFile { get; init; }

    public string? KeyFile { get; init; }

    /// <summary>The file with the logins, which may be missing; null for a page without logins.</summary>
    public string? PeopleFile { get; init; }

    /// <summary>The file that keeps the page's key over restarts; null for a key that ends with the page.</summary>
    public string? SecretFile { get; init; }

    /// <summary>The folder through which the page reaches the search of <c>watch</c>; null without a search.</summary>
    public string? WatchFolder { get; init; }

    /// <summary>The address at which people open the page, perhaps through a proxy; null for none.</summary>
    public string? Url { get; init; }

    /// <summary>True to replace the page's key.</summary>
    public bool HasNewKey { get; init; }

    /// <summary>The configuration of the page's program.</summary>
    /// <param name="mqtt">The broker and the login.</param>
    /// <param name="name">The page's name at the broker, if it needs one.</param>
    public IEnumerable<(string Key, string? Value)> For(MqttOptions mqtt, string? name = null) =>
        [
            ("FlameEdge:Mqtt:Broker", mqtt.Brokers.ToString()),
            ("FlameEdge:Mqtt:IsCluster", mqtt.IsBalanced ? "true" : null),
            ("FlameEdge:Mqtt:Prefix", mqtt.Prefix),
            ("FlameEdge:Mqtt:User", mqtt.User),
            ("FlameEdge:Mqtt:PasswordFile", mqtt.PasswordFile),
            ("FlameEdge:Mqtt:CaFile", mqtt.CaFile),
            ("FlameEdge:Mqtt:CertificateFile", mqtt.CertificateFile),
            ("FlameEdge:Mqtt:KeyFile", mqtt.KeyFile),
            ("FlameEdge:Mqtt:Protocol", mqtt.Protocol),
            ("FlameEdge:Mqtt:BrokerProfile", mqtt.BrokerProfile),
            ("FlameEdge:Client:Name", name),
            ("View:Port", $"{Port ?? 0}"),
            ("View:Address", Address),
            ("View:Url", Url),
            ("View:PasswordFile", PasswordFile),
            ("View:CertificateFile", CertificateFile),
            ("View:KeyFile", KeyFile),
            ("View:PeopleFile", PeopleFile),
            ("View:SecretFile", SecretFile),
            ("View:WatchFolder", WatchFolder),
            ("View:NewKey", HasNewKey ? "true" : null),
        ];
}
