using System.Globalization;
using System.Net;
using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Jobs;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Hosting;

/// <summary>The section <c>FlameEdge</c> of a host's configuration.</summary>
internal sealed class HostedConfiguration(IConfigurationSection section)
{
    private const string NotifyUrl = "Controller:NotifyUrl";

    private readonly JoinedSections _sections = new(section);

    /// <inheritdoc cref="JoinedSections.Root"/>
    public IConfigurationSection Root => _sections.Root;

    /// <summary>True if the host's configuration names a broker.</summary>
    public bool NamesBroker => Mqtt["Broker"] is not null;

    private IConfigurationSection Mqtt => Root.GetSection("Mqtt");

    /// <summary>Adds the section of a further call of <c>AddFlameEdge</c>.</summary>
    public void Add(IConfigurationSection other) => _sections.Add(other);

    /// <inheritdoc cref="JoinedSections.Conflicts"/>
    public IEnumerable<string> Conflicts() => _sections.Conflicts();

    /// <summary>Reads the MQTT options that all services of the host share.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public MqttOptions ReadMqtt()
    {
        var options = new MqttOptions();
        var mqtt = Mqtt;
        WithBrokersApart(Without(mqtt, MqttLimits.Unusable(mqtt).Select(static one => one.Key)), "Broker", "OtherBrokers")
            .Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
        options.Direct.Listen = AddressOf(mqtt, "Direct:Listen");
        return options;
    }

    /// <summary>Reads the embedded broker's section.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadBroker(EmbeddedBrokerOptions options)
    {
        var broker = Root.GetSection("Broker");
        if (!string.IsNullOrEmpty(broker["Passwords"]))
        {
            throw new InvalidOperationException(
                $"{broker.Path}:Passwords has no user; write each password as {broker.Path}:Passwords:NAME"
            );
        }

        broker.Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
        options.Address = AddressOf(broker, "Address") ?? options.Address;
    }

    /// <summary>Reads the controller's section.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadController(ControllerOptions options) =>
        Without(Root.GetSection("Controller"), [$"{Root.Path}:{NotifyUrl}"])
            .Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);

    /// <summary>Reads the webhook whose address is in the controller's section; null for none.</summary>
    /// <exception cref="InvalidOperationException">The value is no address. The message does not show it.</exception>
    public WebhookSettings? ReadControllersWebhook()
    {
        var key = Root.GetSection(NotifyUrl);
        return string.IsNullOrEmpty(key.Value) ? null
            : WebhookAddress.TryParse(key.Value, out var address) ? new(key.Path) { Given = new(address) }
            : throw new InvalidOperationException($"{key.Path} is not an address; write one that begins with https:// or http://");
    }

    /// <summary>Reads the client's section. Its own <c>Mqtt</c> overrides the shared one.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadClient(FlameEdgeClientOptions options)
    {
        var client = Root.GetSection("Client");
        var mqtt = client.GetSection("Mqtt");
        if (mqtt["Broker"] is not null)
        {
            // Otherwise the binder would append to the shared addresses.
            options.Mqtt.OtherBrokers = [];
        }

        if (!string.IsNullOrEmpty(mqtt["Password"]) || mqtt["PasswordFile"] is not null)
        {
            options.Mqtt.Password = null;
            options.Mqtt.PasswordFile = null;
        }

        WithBrokersApart(Without(client, MqttLimits.Unusable(mqtt).Select(static one => one.Key)), "Mqtt:Broker", "Mqtt:OtherBrokers")
            .Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
        options.Mqtt.Direct.Listen = AddressOf(mqtt, "Direct:Listen") ?? options.Mqtt.Direct.Listen;
        if (options.Mqtt is { Password: not null, PasswordFile: not null })
        {
            throw new InvalidOperationException($"{mqtt.Path} has both Password and PasswordFile; remove one");
        }
    }

    /// <summary>Reads the agents' section as a configuration layer.</summary>
    /// <param name="secrets">Receives the passwords and addresses, which the layer does not hold.</param>
    public ConfigLayer ReadAgent(HostSecrets secrets) => ConfigLayer.OfConfiguration(secrets.Take(Root.GetSection("Agent")));

    /// <summary>Converts the options from <see cref="ReadMqtt"/> to a configuration layer for agents.</summary>
    public ConfigLayer ReadAgentsBroker(MqttOptions options)
    {
        var hasExpiry = Mqtt["SessionExpiry"] is not null || options.SessionExpiry != new MqttOptions().SessionExpiry;
        (string Name, string Key, string? Value)[] all =
        [
            ("Broker", "broker.url", options.Brokers.ToString()),
            ("IsCluster", "broker.cluster", options.IsBalanced ? "true" : null),
            ("Prefix", "prefix", options.Prefix),
            ("User", "broker.user", options.User),
            ("PasswordFile", "broker.passwordFile", options.PasswordFile),
            ("CaFile", "broker.caFile", options.CaFile),
            ("CertificateFile", "broker.certificateFile", options.CertificateFile),
            ("KeyFile", "broker.keyFile", options.KeyFile),
            ("Protocol", "broker.protocol", options.Protocol),
            ("BrokerProfile", "broker.profile", options.BrokerProfile),
            ("KeepAlive", "broker.keepAliveSeconds", Seconds(options.IsKeepAliveSet, options.KeepAlive)),
            ("SessionExpiry", "broker.sessionExpirySeconds", Seconds(hasExpiry, options.SessionExpiry)),
        ];
        return ConfigLayer.OfHost(
            "Mqtt",
            [.. all.Where(static value => value.Value is not null).Select(value => (value.Key, value.Value!, $"{Mqtt.Path}:{value.Name}"))]
        ); // The Where call above removes null values.
    }

    // Splits a list of broker addresses into separate keys, because the binder reads one address for each key.
    private static IConfigurationSection WithBrokersApart(IConfigurationSection given, string first, string others)
    {
        if (given[first] is not { } text || !BrokerList.TryParse(text, out var brokers) || brokers.Addresses.Count == 1)
        {
            return given;
        }

        var copy = new ConfigurationBuilder().AddInMemoryCollection(given.AsEnumerable()).Build().GetSection(given.Path);
        foreach (var (place, address) in brokers.Addresses.Index())
        {
            copy[place == 0 ? first : string.Create(CultureInfo.InvariantCulture, $"{others}:{place}")] = address.OriginalString;
        }

        return copy;
    }

    private static IConfigurationSection Without(IConfigurationSection given, IEnumerable<string> keys) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(given.AsEnumerable().ExceptBy(keys, static value => value.Key, StringComparer.OrdinalIgnoreCase))
            .Build()
            .GetSection(given.Path);

    // The binder knows no IP addresses.
    private static IPAddress? AddressOf(IConfigurationSection owner, string key) =>
        owner[key] is not { Length: > 0 } text ? null
        : IPAddress.TryParse(text, out var address) ? address
        : throw new InvalidOperationException($"{owner.Path}:{key} is '{text}'; write an IP address such as 127.0.0.1");

    // Null if the host does not set the value, so that the agent's firmware profile applies.
    private static string? Seconds(bool isSet, TimeSpan value) =>
        isSet ? Math.Ceiling(value.TotalSeconds).ToString(CultureInfo.InvariantCulture) : null;
}
