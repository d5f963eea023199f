using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>A connection that only reads. It publishes nothing, so it can share the login of a running agent.</summary>
internal sealed class TopicListener : IAsyncDisposable
{
    private const int IdBytes = 4;
    private readonly MqttLink _link;

    private TopicListener(MqttOptions options, string login, TimeProvider time)
    {
        // Brokers that bind client ids to users accept the user's name, optionally followed by an underscore and a suffix.
        var id = $"{login}_{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes))}";
        var connects = new ClientOptionsBuilder(options, new AgentId(login), time);
        Topics = new(options.Prefix);
        _link = new(
            id,
            options,
            new NameClaim(time),
            (_, version) => connects.Passing(id, version),
            static () => { },
            static _ => Task.CompletedTask,
            static () => { },
            Take,
            time,
            NullLogger.Instance
        );
        var commands = new ShortConnections(options, connects, login, () => _link.Version);
        Own = new(_link, commands);
        Others = new(_link, commands);
    }

    /// <summary>FlameEdge's topics.</summary>
    public TopicScheme Topics { get; }

    /// <summary>The messages on FlameEdge's topics.</summary>
    public MqttTopicFeed Own { get; }

    /// <summary>All other messages.</summary>
    public MqttTopicFeed Others { get; }

    /// <summary>True if the connection was ever lost.</summary>
    public bool WasInterrupted => _link.LastLoss is not null;

    /// <summary>Connects.</summary>
    /// <param name="options">The broker and the login. The object is not changed.</param>
    /// <param name="name">The name to log in with, unless the options have a user.</param>
    /// <exception cref="ChannelException">The broker cannot be reached, or refuses the login.</exception>
    public static async Task<TopicListener> ConnectAsync(
        MqttOptions options,
        string name,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var visit = options.Copy();
        visit.IsVisit = true;
        visit.RequireUsable();
        var listener = new TopicListener(visit, visit.User ?? name, time);
        try
        {
            await listener._link.StartAsync(cancellationToken);
            return listener;
        }
        catch
        {
            await listener.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _link.DisposeAsync();

    private void Take(MqttApplicationMessage message) => (Topics.Read(message.Topic) is null ? Others : Own).Take(message);
}
