using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Probing;

/// <summary>Creates the clients of a probe, and holds the user name and topics that they share.</summary>
/// <param name="options">The broker.</param>
/// <param name="name">The user; client ids are this name, an underscore and a number, as the rights of every user allow.</param>
internal sealed class ProbeClients(MqttOptions options, string name)
{
    /// <summary>A message that has not arrived within this time counts as lost.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private int _clients;

    public string Name => name;

    public MqttOptions Options => options;

    /// <summary>The root of all topics of the probe.</summary>
    public string Root { get; } = $"{options.Prefix}/fleet/{name}/probe";

    /// <summary>The same root with a wildcard in place of the name.</summary>
    public string AnyRoot { get; } = $"{options.Prefix}/fleet/+/probe";

    public MqttProtocolVersion Version { get; set; } = MqttProtocolVersion.V500;

    public bool IsNew => Version == MqttProtocolVersion.V500;

    /// <summary>Connects the first client at an address, and detects the broker's MQTT version.</summary>
    public async Task<ProbeClient> FirstAsync(CancellationToken cancellationToken)
    {
        Version = options.Protocol == "3.1.1" ? MqttProtocolVersion.V311 : MqttProtocolVersion.V500;
        try
        {
            return await NextAsync(cancellationToken);
        }
        catch (Exception failure) when (ProtocolChoice.MayBeOfVersion(failure, options.Protocol, Version))
        {
            Version = MqttProtocolVersion.V311;
            return await NextAsync(cancellationToken);
        }
    }

    /// <summary>Connects a client with a new id and no persistent session.</summary>
    public Task<ProbeClient> NextAsync(CancellationToken cancellationToken) =>
        ConnectAsync($"{name}_{++_clients}", will: null, isLasting: false, TimeSpan.Zero, cancellationToken);

    /// <summary>Connects a client with a persistent session, and optionally with a last will that may be delayed.</summary>
    public Task<ProbeClient> LastingAsync(string id, string? will, TimeSpan willDelay, CancellationToken cancellationToken) =>
        ConnectAsync($"{name}_{id}", will, isLasting: true, willDelay, cancellationToken);

    /// <summary>Deletes the persistent session of a client.</summary>
    public async Task ForgetAsync(string id, CancellationToken cancellationToken)
    {
        await using var last = await ConnectAsync($"{name}_{id}", will: null, isLasting: false, TimeSpan.Zero, cancellationToken);
    }

    private Task<ProbeClient> ConnectAsync(
        string id,
        string? will,
        bool isLasting,
        TimeSpan willDelay,
        CancellationToken cancellationToken
    ) => ProbeClient.ConnectAsync(options, name, id, Version, will, isLasting, willDelay, TimeProvider.System, cancellationToken);
}
