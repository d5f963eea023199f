using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using FlameEdge.Testing;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Scenarios.Sensors;

/// <summary>A plain client whose line never fails. It sends the sensors' readings, and asks the agent as the docs describe.</summary>
internal sealed class SensorClient : IDisposable
{
    private const string Live = $"flameedge/live/{SensorSite.Agent}";

    // An agent ignores requests that it gets while it starts.
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    private readonly IMqttClient _client = new MqttClientFactory().CreateMqttClient();
    private readonly ConcurrentQueue<(string Id, string Text)> _replies = [];
    private int _requests;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<SensorClient> ConnectAsync(int port)
    {
        var sensors = new SensorClient();
        sensors._client.ApplicationMessageReceivedAsync += received =>
        {
            var text = received.ApplicationMessage.ConvertPayloadToString();
            sensors._replies.Enqueue(($"{JsonNode.Parse(text)?["id"]}", text));
            return Task.CompletedTask;
        };
        var options = new MqttClientOptionsBuilder()
            .WithTcpServer("127.0.0.1", port)
            .WithClientId("sensors")
            .WithProtocolVersion(MqttProtocolVersion.V311)
            .WithNoKeepAlive();
        await sensors._client.ConnectAsync(options.Build(), Token);
        await sensors._client.SubscribeAsync($"{Live}/+/+/history", MqttQualityOfServiceLevel.AtLeastOnce, Token);
        return sensors;
    }

    /// <summary>Sends with QoS 1. Completes when the broker has the message.</summary>
    public Task SendAsync(string topic, string text) =>
        _client.PublishStringAsync(topic, text, MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: Token);

    /// <summary>The entries of the agent's journal; none if it does not answer.</summary>
    public async Task<List<JsonNode>> JournalAsync() =>
        ItemsOf(await AskAsync("all/all", "journal 1d", static reply => reply["follows"]?.GetValue<bool>() is not true), "journal");

    /// <summary>The first value of each window of a device; none if the agent does not answer.</summary>
    public async Task<List<double>> WindowsAsync(string dataset, string device) =>
        ItemsOf(
                await AskAsync($"{dataset}/{device}", "history 1h", static reply => JsonNode.DeepEquals(reply["part"], reply["parts"])),
                "rows"
            )
            .ConvertAll(static row => row[1]!.GetValue<double>()); // These sensors leave no value out.

    public void Dispose() => _client.Dispose();

    private static List<JsonNode> ItemsOf(List<JsonNode> replies, string key) =>
        [.. replies.SelectMany(reply => reply[key]?.AsArray() ?? []).OfType<JsonNode>()];

    private async Task<List<JsonNode>> AskAsync(string device, string command, Func<JsonNode, bool> isLast)
    {
        var id = $"r{Interlocked.Increment(ref _requests)}";
        var asked = TimeProvider.System.GetTimestamp();
        await SendAsync($"{Live}/{device}/command", $"{command} {id}");
        await Eventually.HoldsAsync(() => Replies().Exists(isLast.Invoke) || TimeProvider.System.GetElapsedTime(asked) > Patience());
        return Replies() is var replies && replies.Exists(isLast.Invoke) ? replies : [];

        // A broker may deliver a reply twice.
        List<JsonNode> Replies() =>
            [.. _replies.Where(reply => reply.Id == id).Distinct().Select(static reply => JsonNode.Parse(reply.Text)).OfType<JsonNode>()];

        TimeSpan Patience() => s_askAgain * (2 + Replies().Count);
    }
}
