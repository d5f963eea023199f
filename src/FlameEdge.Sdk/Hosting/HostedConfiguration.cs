using System.Globalization;
using System.Net;
using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Hosting;

/// <summary>The section <c>FlameEdge</c> of a host's configuration.</summary>
internal sealed class HostedConfiguration(IConfiguration section)
{
    /// <summary>True if the host's configuration names a broker.</summary>
    public bool NamesBroker => Mqtt["Broker"] is not null;

    private IConfigurationSection Mqtt => section.GetSection("Mqtt");

    /// <summary>Reads the MQTT options that all services of the host share.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public MqttOptions ReadMqtt()
    {
        var options = new MqttOptions();
        WithBrokersApart(Mqtt, "Broker", "OtherBrokers").Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
        return options;
    }

    /// <summary>Reads the embedded broker's section.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadBroker(EmbeddedBrokerOptions options)
    {
        var broker = section.GetSection("Broker");
        broker.Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);

        if (broker["Address"] is { } text)
        {
            options.Address = IPAddress.TryParse(text, out var address)
                ? address
                : throw new InvalidOperationException($"{broker.Path}:Address is '{text}'; write an IP address such as 127.0.0.1");
        }
    }

    /// <summary>Reads the controller's section.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadController(ControllerOptions options) =>
        section.GetSection("Controller").Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);

    /// <summary>Reads the client's section. Its own <c>Mqtt</c> overrides the shared one.</summary>
    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid.</exception>
    public void ReadClient(FlameEdgeClientOptions options)
    {
        var client = section.GetSection("Client");
        if (client["Mqtt:Broker"] is not null)
        {
            // Otherwise the binder would append to the shared addresses.
            options.Mqtt.OtherBrokers = [];
        }

        WithBrokersApart(client, "Mqtt:Broker", "Mqtt:OtherBrokers")
            .Bind(options, static binding => binding.ErrorOnUnknownConfiguration = true);
    }

    /// <summary>Reads the agents' section as a configuration layer.</summary>
    public ConfigLayer ReadAgent() => ConfigLayer.OfConfiguration(section.GetSection("Agent"));

    /// <summary>Converts the options from <see cref="ReadMqtt"/> to a configuration layer for agents.</summary>
    public ConfigLayer ReadAgentsBroker(MqttOptions options)
    {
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
            ("KeepAlive", "broker.keepAliveSeconds", Seconds("KeepAlive", options.KeepAlive)),
            ("SessionExpiry", "broker.sessionExpirySeconds", Seconds("SessionExpiry", options.SessionExpiry)),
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

    // Null if the host does not set the value, so that the agent's firmware profile applies.
    private string? Seconds(string name, TimeSpan value) =>
        Mqtt[name] is null ? null : Math.Ceiling(value.TotalSeconds).ToString(CultureInfo.InvariantCulture);
}
