using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Agent.Sites;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Tests;

[Trait("group", "broker")]
public sealed class DistantBoardTests
{
    private static readonly LiveTopic s_class = new(new("gw-1"), "cameras", "belt", LiveKind.Class);
    private static readonly LiveTopic s_state = s_class with { Kind = LiveKind.State };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task After_a_silent_cut_the_state_arrives_but_no_class_that_was_under_way_or_waiting()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Uri.Port);
        MqttOptions options = new() { Broker = new($"mqtt://127.0.0.1:{line.Port}"), KeepAlive = TimeSpan.FromSeconds(1) };
        await using var agent = await MqttSession.ConnectAsync(options, s_class.Agent, cancellationToken: Stop);
        await using var reader = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("sorter"), cancellationToken: Stop);
        ConcurrentQueue<string> received = [];
        ConcurrentQueue<string> log = [];
        var board = new DistantBoard(Task.FromResult(agent), new(options.Prefix), log.Enqueue);
        await using var tasks = new TaskGroup(error => log.Enqueue(error.Message), Stop);
        tasks.Add(board.RunAsync);
        tasks.Add(ReadAsync);
        await SendUntilReceivedAsync("before");

        line.Freeze(staysDown: true);
        for (var sent = 0; sent < 100; sent++)
        {
            await PostAsync(sent == 10 ? s_state : s_class, sent == 10 ? "state" : "old");
        }

        await Eventually.HoldsAsync(() => !agent.IsConnected);
        line.Restore();
        await SendUntilReceivedAsync("after");

        Assert.Equal(["before", "state", "after"], received.Distinct());
        Assert.Contains(log, static text => text.Contains("classes", StringComparison.Ordinal));

        async Task ReadAsync(CancellationToken token)
        {
            await foreach (var message in reader.Live.WatchAsync(s_class.Agent, [LiveKind.Class, LiveKind.State], token))
            {
                received.Enqueue(Encoding.UTF8.GetString(message.Payload.Span));
            }
        }

        async Task PostAsync(LiveTopic topic, string text)
        {
            try
            {
                await board.PostAsync(topic, Encoding.UTF8.GetBytes(text), Stop);
            }
            catch (ChannelException error)
            {
                log.Enqueue(error.Message);
            }
        }

        Task SendUntilReceivedAsync(string text) =>
            Eventually.HoldsAsync(async () =>
            {
                await PostAsync(s_class, text);
                return received.Contains(text);
            });
    }
}
