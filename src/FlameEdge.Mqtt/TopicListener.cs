using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>A connection that only reads. It publishes nothing, so it can share the login of a running agent.</summary>
internal sealed class TopicListener : SideConnection
{
    private const int IdBytes = 4;

    private TopicListener(MqttOptions options, string login, TimeProvider time)
        : base(options, new(login), Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes)), time, NullLogger.Instance)
    {
        Own = new(Link);
        Others = new(Link);
    }

    /// <summary>The messages on FlameEdge's topics.</summary>
    public MqttTopicFeed Own { get; }

    /// <summary>All other messages.</summary>
    public MqttTopicFeed Others { get; }

    /// <summary>True if the connection was ever lost.</summary>
    public bool WasInterrupted => Link.LastLoss is not null;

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
            await listener.Link.StartAsync(cancellationToken);
            return listener;
        }
        catch
        {
            await listener.DisposeAsync();
            throw;
        }
    }

    protected override void Take(MqttApplicationMessage message) =>
        (Topics.Read(message.Topic) is null ? Others : Own).Routes.Take(message);
}
