using System.Buffers;
using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// Opens a separate connection for each small task. Its failure is ignored, and does not disturb the session's own connections.
/// </summary>
/// <remarks>
/// Some brokers end a connection that subscribes without the right to do so. So topics that may be forbidden are read here.
/// </remarks>
/// <param name="options">The broker.</param>
/// <param name="connects">Makes the options of a connection.</param>
/// <param name="controlId">The client id of the session's control connection.</param>
/// <param name="version">The version of MQTT that the broker accepts.</param>
internal sealed class ShortConnections(
    MqttOptions options,
    ClientOptionsBuilder connects,
    string controlId,
    Func<MqttProtocolVersion> version
) : ICommandSender
{
    private const int IdDigits = 8;

    // A broker sends its stored messages together. A pause of this length marks their end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromSeconds(1);

    // The timeout for a broker that keeps sending.
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_longestAtStart = TimeSpan.FromSeconds(5);

    /// <summary>Reads the retained messages under some filters, as far as the broker allows it.</summary>
    /// <param name="filters">The filters, the most important first.</param>
    /// <param name="received">Called with each message. It must be quick.</param>
    public Task ReadRetainedAsync(IReadOnlyList<string> filters, Action<TopicMessage> received, CancellationToken cancellationToken)
    {
        var arrived = new Wakeup();
        return ListenAsync(filters, Take, token => UntilQuietAsync(arrived, token), cancellationToken);

        void Take(TopicMessage message)
        {
            if (message.IsRetained)
            {
                received(message);
                arrived.Send();
            }
        }
    }

    /// <summary>Subscribes to those filters that the broker allows, and listens for a while.</summary>
    /// <param name="filters">The filters, the most important first.</param>
    /// <param name="received">Called with each message. It must be quick.</param>
    /// <param name="wait">Runs once the broker has granted a subscription. The connection closes when this task ends.</param>
    public Task ListenAsync(
        IReadOnlyList<string> filters,
        Action<TopicMessage> received,
        Func<CancellationToken, Task> wait,
        CancellationToken cancellationToken
    ) => ListenAsync("look", filters, received, wait, cancellationToken);

    /// <summary>Listens with another suffix of the client id, so that two connections can be open at the same time.</summary>
    public Task ListenAsync(
        string use,
        IReadOnlyList<string> filters,
        Action<TopicMessage> received,
        Func<CancellationToken, Task> wait,
        CancellationToken cancellationToken
    )
    {
        return UseAsync(() => connects.Passing($"{controlId}_{use}", version()), Take, SubscribeAsync, s_longest, cancellationToken);

        void Take(MqttApplicationMessage message) =>
            received(new(message.Topic, message.Payload.ToArray()) { IsRetained = message.Retain });

        async Task SubscribeAsync(MqttConnection connection, CancellationToken token)
        {
            var isGranted = false;
            foreach (var filter in filters)
            {
                isGranted |= await connection.TrySubscribeAsync([filter], token) is [];
            }

            if (isGranted)
            {
                await wait(token);
            }
        }
    }

    /// <summary>True if the broker accepts the connection, but not a subscription to the filter.</summary>
    public async Task<bool> IsRefusedAsync(string filter, CancellationToken cancellationToken)
    {
        var isRefused = false;
        await UseAsync(() => connects.Passing($"{controlId}_look", version()), static _ => { }, TryAsync, s_longest, cancellationToken);
        return isRefused;

        async Task TryAsync(MqttConnection connection, CancellationToken token)
        {
            isRefused = true; // It stays if the broker closes the connection.
            isRefused = (await connection.TrySubscribeAsync([filter], token)).Any(static refusal => !refusal.IsTemporary);
        }
    }

    /// <inheritdoc cref="ICommandSender.SendAsync"/>
    public Task SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken) =>
        UseAsync(
            () => connects.Passing($"{controlId}_{RandomNumberGenerator.GetHexString(IdDigits, lowercase: true)}", version()),
            static _ => { },
            (connection, _) => connection.PublishAsync(new() { Topic = topic, Payload = new(payload) }),
            s_longest,
            cancellationToken
        );

    /// <summary>Publishes messages that may be forbidden. Returns why that has failed, or null.</summary>
    public Task<string?> PublishAsync(IEnumerable<MqttApplicationMessage> messages, CancellationToken cancellationToken) =>
        UseAsync(
            () => connects.Passing($"{controlId}_post", version()),
            static _ => { },
            (connection, token) => Task.WhenAll(messages.Select(connection.PublishAsync)).WaitAsync(token),
            s_longest,
            cancellationToken
        );

    /// <summary>Reads the messages that an MQTT 3.1.1 broker has stored for the former run, then removes that run's session.</summary>
    /// <remarks>Sessions do not expire in MQTT 3.1.1, so old subscriptions would add up forever.</remarks>
    public async Task EndFormerSessionAsync(Action<MqttApplicationMessage> received, CancellationToken cancellationToken)
    {
        var arrived = new Wakeup();
        var hasSession = false;
        await UseAsync(() => connects.Resuming(controlId), Take, ReadAsync, s_longestAtStart, cancellationToken);
        if (hasSession)
        {
            await UseAsync(
                () => connects.Passing(controlId, MqttProtocolVersion.V311),
                static _ => { },
                static (_, _) => Task.CompletedTask,
                s_longestAtStart,
                cancellationToken
            );
        }

        void Take(MqttApplicationMessage message)
        {
            received(message);
            arrived.Send();
        }

        Task ReadAsync(MqttConnection connection, CancellationToken token)
        {
            hasSession = connection.Answer?.IsSessionPresent == true;
            return hasSession ? UntilQuietAsync(arrived, token) : Task.CompletedTask;
        }
    }

    private static async Task UntilQuietAsync(Wakeup arrived, CancellationToken cancellationToken)
    {
        while (await arrived.WaitAsync(s_quiet, TimeProvider.System, cancellationToken))
        {
            // More messages may follow.
        }
    }

    private async Task<string?> UseAsync(
        Func<ConnectAttempt> attempt,
        Action<MqttApplicationMessage> received,
        Func<MqttConnection, CancellationToken, Task> work,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        await using var connection = new MqttConnection(1, received, static () => { }, new MqttTrafficCounter());
        using var deadline = new Deadline(limit, TimeProvider.System, cancellationToken);
        try
        {
            await connection.ConnectAsync(attempt(), options, deadline.Token);
            await work(connection, deadline.Token);
            await connection.CloseAsync(options.ConnectTimeout);
            return null;
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            // The session's own connections report an unreachable broker.
            cancellationToken.ThrowIfCancellationRequested();
            return exception is MqttRefusedException ? $"the broker refuses {exception.Message}" : exception.Message;
        }
    }
}
