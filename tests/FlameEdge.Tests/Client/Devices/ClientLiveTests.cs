using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Client.Devices;

/// <summary>Live devices, as a program sees them.</summary>
[Trait("group", "broker")]
public sealed class ClientLiveTests(TestFleet fleet) : IClassFixture<TestFleet>
{
    private const string Sensors =
        """[{"name":"pumps","filter":"plant/+/flow","deviceLevel":1,"fields":["flow"]"""
        + ""","classes":["tight","leaky"],"window":{"samples":1},"features":["mean"]}]""";
    private static readonly DateTimeOffset s_noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Eight_lines_watch_a_fleet_and_answer_a_question()
    {
        await using var line = await MqttSession.ConnectAsync(new MqttOptions { Broker = new(fleet.Url) }, new("line-1"));
        var topic = new LiveTopic(new("line-1"), "presses", "press-1", LiveKind.State);
        await line.Live.PostAsync(
            topic,
            JsonSerializer.SerializeToUtf8Bytes(
                new LiveState
                {
                    Device = "Press [1]",
                    Class = "normal",
                    Since = s_noon,
                },
                LiveJson.Default.LiveState
            ),
            default
        );
        await line.Live.PostAsync(
            topic with
            {
                Kind = LiveKind.Question,
            },
            JsonSerializer.SerializeToUtf8Bytes(
                new LiveQuestion("w81", s_noon, "worn", 0.5, ["normal", "worn"], []),
                LiveJson.Default.LiveQuestion
            ),
            default
        );
        var answer = FirstAsync(line, LiveKind.Answer);

        await using var client = PatientClient.At(fleet.Url);
        await foreach (var device in client.WatchAsync())
        {
            if (device.Question is not { } question)
            {
                continue;
            }

            Assert.Equal(("line-1", "Press [1]", "normal"), (device.Agent, device.Name, device.State.Class));
            await Assert.ThrowsAsync<ArgumentException>("answer", () => client.AnswerAsync(device, "broken"));
            await client.AnswerAsync(device, question.Classes[1]);
            break;
        }

        Assert.Equal("""{"id":"w81","class":"worn"}""", await answer);
        await line.Live.ClearAsync(topic, default);
        await line.Live.ClearAsync(topic with { Kind = LiveKind.Question }, default);
    }

    [Fact]
    public async Task A_monitor_takes_commands_and_labels_and_tells_its_history()
    {
        await fleet.RunAsync(
            "fleet",
            "config",
            "--timeout",
            "120",
            "edge-1",
            "--set",
            $"telemetry={Sensors}",
            "--set",
            """monitors=[{"dataset":"pumps","silentAfter":"1h"}]"""
        );
        await using var sensor = await MqttSession.ConnectAsync(new MqttOptions { Broker = new(fleet.Url) }, new("sensor"));
        await using var client = PatientClient.At(fleet.Url);
        var found = FirstAsync(client, static device => device.Dataset == "pumps" && device.Id != "all");
        await Eventually.RepeatAsync(
            () => sensor.PublishAsync("plant/pump-1/flow", "{\"flow\":3}"u8.ToArray(), retain: false, default),
            until: found
        );
        var pump = await found;
        Assert.Equal(("edge-1", "pump-1"), (pump.Agent, pump.Name));

        Assert.InRange(
            (await CommandAsync(client, pump, "pause 8h", static device => device.State.Paused is not null)).State.Paused!.Value
                - TimeProvider.System.GetUtcNow(),
            TimeSpan.FromHours(7.9),
            TimeSpan.FromHours(8)
        ); // It is awaited.
        await CommandAsync(client, pump, "resume", static device => device.State.Paused is null);

        // It remembers a window of each minute, so there may be none yet.
        await foreach (var window in client.ReadHistoryAsync(pump, TimeSpan.FromHours(1)))
        {
            Assert.Equal(3, window.Values["flow mean"]);
        }

        // The agent names what it cannot use.
        var refusal = RefusalAsync(client);
        var now = TimeProvider.System.GetUtcNow();
        await Eventually.RepeatAsync(() => client.LabelAsync(pump, now.AddMinutes(-10), now, "leeky"), until: refusal);

        Assert.Contains("did you mean 'leaky'?", await refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_history_in_several_messages_is_put_together()
    {
        await using var line = await MqttSession.ConnectAsync(new MqttOptions { Broker = new(fleet.Url) }, new("line-2"));
        var device = new LiveDevice
        {
            Agent = "line-2",
            Dataset = "presses",
            Id = "press-1",
            State = new() { Device = "press-1", Since = s_noon },
        };
        var answering = AnswerAsync();
        await using var client = PatientClient.At(fleet.Url);

        var windows = new List<LiveWindow>();
        await foreach (var window in client.ReadHistoryAsync(device, TimeSpan.FromHours(8)))
        {
            windows.Add(window);
        }

        await answering;
        Assert.Equal([s_noon, s_noon.AddMinutes(1), s_noon.AddMinutes(2)], windows.Select(static window => window.Time));
        Assert.Equal([20.5, 21, double.NaN], windows.Select(static window => window.Values["heat mean"]));
        Assert.Equal([1, 2, 3], windows.Select(static window => window.Values["flow mean"]));
        Assert.Equal([KeyValuePair.Create("heat mean", (18.0, 25.0))], windows[0].Usual);
        Assert.Equal(
            [new LiveEarlierState { Time = s_noon, Class = "worn" }, new() { Time = s_noon.AddMinutes(1), Silent = true }],
            windows[0].States
        );
        Assert.Equal(["fine", "worn"], windows[0].Classes);

        // As docs/reference/topics.md describes it, the last message first.
        async Task AnswerAsync()
        {
            var words = (await FirstAsync(line, LiveKind.Command)).Split(' ');
            Assert.Equal(("history", "28800s", 3), (words[0], words[1], words.Length));
            foreach (
                var text in (string[])
                    [
                        $$"""{"id":"{{words[2]}}","part":3,"parts":3,"rows":[]"""
                            + ""","states":[{"time":"2026-03-01T12:00:00Z","class":"worn"},"""
                            + """{"time":"2026-03-01T12:01:00Z","silent":true}],"classes":["fine","worn"]}""",
                        $$"""{"id":"{{words[2]}}","part":2,"parts":3,"rows":[["2026-03-01T12:02:00Z",null,3]]}""",
                        """{"id":"another","part":1,"parts":1,"values":["heat mean"],"usual":[null],"rows":[]}""",
                        $$"""{"id":"{{words[2]}}","part":1,"parts":3,"values":["heat mean","flow mean"]"""
                            + ""","usual":[[18,25],null],"rows":[["2026-03-01T12:00:00Z",20.5,1],["2026-03-01T12:01:00Z",21,2]]}""",
                    ]
            )
            {
                await line.Live.PostAsync(
                    new(new("line-2"), "presses", "press-1", LiveKind.History),
                    Encoding.UTF8.GetBytes(text),
                    default
                );
            }
        }
    }

    [Fact]
    public async Task An_agent_that_is_not_there_has_no_history()
    {
        await using var client = new FlameEdgeClient(
            new FlameEdgeClientOptions { Mqtt = { Broker = new(fleet.Url) }, Timeout = TimeSpan.FromSeconds(1) }
        );
        var device = new LiveDevice
        {
            Agent = "nobody",
            Dataset = "pumps",
            Id = "pump-1",
            State = new() { Device = "pump-1", Since = s_noon },
        };

        var error = await Assert.ThrowsAsync<ChannelException>(async () =>
            await client.ReadHistoryAsync(device, TimeSpan.FromHours(1)).GetAsyncEnumerator().MoveNextAsync()
        );

        Assert.Equal(ChannelFault.TimedOut, error.Fault);
    }

    [Fact]
    public async Task A_stream_survives_a_lost_broker_and_ends_with_its_client()
    {
        var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { Port = FreePort.Find() });
        var port = broker.Port;
        var options = new MqttOptions
        {
            Broker = broker.Uri,
            ReconnectAfter = TimeSpan.FromMilliseconds(50),
            ReconnectAtMost = TimeSpan.FromMilliseconds(200),
        };
        await using var line = await MqttSession.ConnectAsync(options, new("line-1"));
        var client = new FlameEdgeClient(new FlameEdgeClientOptions { Mqtt = options });
        var devices = client.WatchAsync().GetAsyncEnumerator();

        await PostAsync("before");
        Assert.True(await devices.MoveNextAsync());
        Assert.Equal("before", devices.Current.State.Class);

        await broker.DisposeAsync();
        broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { Port = port });
        var next = devices.MoveNextAsync().AsTask();
        await PostAsync("after");
        while (await next && devices.Current.State.Class != "after")
        {
            next = devices.MoveNextAsync().AsTask();
        }

        Assert.Equal("after", devices.Current.State.Class);
        var last = devices.MoveNextAsync().AsTask();
        await client.DisposeAsync();
        while (await last)
        {
            last = devices.MoveNextAsync().AsTask(); // After a new connection the broker sends a kept state once more.
        }

        await devices.DisposeAsync();
        await broker.DisposeAsync();

        Task PostAsync(string name) =>
            line.Live.PostAsync(
                new(new("line-1"), "presses", "press-1", LiveKind.State),
                JsonSerializer.SerializeToUtf8Bytes(
                    new LiveState
                    {
                        Device = "press-1",
                        Class = name,
                        Since = s_noon,
                    },
                    LiveJson.Default.LiveState
                ),
                default
            );
    }

    // A monitor that has just started may not listen yet, and commands are not kept for it.
    private static async Task<LiveDevice> CommandAsync(
        FlameEdgeClient client,
        LiveDevice device,
        string command,
        Func<LiveDevice, bool> holds
    )
    {
        var changed = FirstAsync(client, other => other.Id == device.Id && holds(other));
        await Eventually.RepeatAsync(() => client.CommandAsync(device, command), until: changed);
        return await changed;
    }

    private static async Task<LiveDevice> FirstAsync(FlameEdgeClient client, Func<LiveDevice, bool> holds)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        await foreach (var device in client.WatchAsync(bound.Token))
        {
            if (holds(device))
            {
                return device;
            }
        }

        throw new InvalidOperationException("the stream has ended");
    }

    private static async Task<string> FirstAsync(MqttSession session, LiveKind kind)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        await foreach (var message in session.Live.WatchAsync(session.Agent, [kind], bound.Token))
        {
            return Encoding.UTF8.GetString(message.Payload.Span);
        }

        return string.Empty;
    }

    private static async Task<string> RefusalAsync(FlameEdgeClient client)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        await foreach (
            var notice in client.Bulletin.WatchAsync(BulletinTopic.OfFleet(new AgentId("edge-1"), BulletinKind.Event), bound.Token)
        )
        {
            using var json = JsonDocument.Parse(notice.Json);
            if (json.RootElement.TryGetProperty("why", out var why))
            {
                return why.ToString();
            }
        }

        return string.Empty;
    }
}
