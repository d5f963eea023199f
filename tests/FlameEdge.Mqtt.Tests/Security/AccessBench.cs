using System.Collections.Concurrent;
using System.Security.Authentication;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>
/// A client that does what it likes, and remembers what it was sent. What a broker answers is not believed: only what arrives counts.
/// </summary>
internal sealed class AccessBench : IAsyncDisposable
{
    private readonly IMqttClient _client = new MqttClientFactory().CreateMqttClient();
    private readonly ConcurrentQueue<(string Topic, string Text)> _received = [];

    public IEnumerable<(string Topic, string Text)> Received => _received;

    public static async Task<AccessBench> ConnectAsync(
        MqttOptions options,
        string user,
        MqttProtocolVersion version,
        string? clientId = null,
        (string Topic, string Text)? will = null
    )
    {
        var bench = new AccessBench();
        bench._client.ApplicationMessageReceivedAsync += arrived =>
        {
            bench._received.Enqueue(
                (arrived.ApplicationMessage.Topic, arrived.ApplicationMessage.ConvertPayloadToString() ?? string.Empty)
            );
            return Task.CompletedTask;
        };
        var plan = new ClientOptionsBuilder(options, new(user), TimeProvider.System).Passing(clientId ?? user, version).Options;
        if (will is { } last)
        {
            plan.WillTopic = last.Topic;
            plan.WillPayload = System.Text.Encoding.UTF8.GetBytes(last.Text);
        }

        // With a token, the client ignores the short timeout of its options, which a busy broker may miss.
        await IgnoringAsync(() => bench._client.ConnectAsync(plan, TestContext.Current.CancellationToken));
        return bench;
    }

    public bool IsConnected => _client.IsConnected;

    public async Task SubscribeAsync(string filter) =>
        await IgnoringAsync(() =>
            _client.SubscribeAsync(filter, MqttQualityOfServiceLevel.AtLeastOnce, TestContext.Current.CancellationToken)
        );

    public async Task PublishAsync(string topic, string text, bool retain = false) =>
        await IgnoringAsync(() => _client.PublishStringAsync(topic, text, MqttQualityOfServiceLevel.AtLeastOnce, retain));

    /// <summary>Waits until a text has arrived; where the client may have been thrown out, until that at the latest.</summary>
    public Task UntilAsync(string text, bool mayBeThrownOut = false) =>
        Eventually.HoldsAsync(() => _received.Any(message => message.Text == text) || (mayBeThrownOut && !_client.IsConnected), what: text);

    /// <summary>Ends as a crash would: the broker speaks its will.</summary>
    public void Die() => _client.Dispose();

    /// <summary>
    /// Says good-bye: who is still there when the next of its name comes is thrown out, which NATS punishes with a pause.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        await IgnoringAsync(async () =>
        {
            await _client.DisconnectAsync();
            return true;
        });
        _client.Dispose();
    }

    private static async Task IgnoringAsync<T>(Func<Task<T>> attempt)
    {
        try
        {
            await attempt().WaitAsync(Seat.Bound);
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            // An attack may cost the attacker its connection.
        }
    }
}
