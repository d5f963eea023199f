using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Topology;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Monitors of a running agent, set up and used as people do: by messages.</summary>
[Trait("group", "broker")]
public sealed class LiveMonitorTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    private const string Sensors =
        """[{"name":"pumps","filter":"plant/+/flow","deviceLevel":1,"fields":["flow"],"window":{"samples":1},"features":["mean"]}]""";

    [Fact]
    public async Task One_message_sets_up_alarms_and_another_takes_all_of_them_down()
    {
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("person"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var standing = new Dictionary<string, string>(StringComparer.Ordinal);
        var watching = WatchAsync(session, "pump-1", standing, stopping.Token);

        var set = await fleet.AskAsync(
            "fleet",
            "config",
            "edge-1",
            "--set",
            $"telemetry={Sensors}",
            "--set",
            """monitors=[{"dataset":"pumps","silentAfter":"3s","discovery":"homeassistant"}]"""
        );
        Assert.True(set.Code == 0, set.Error);
        await Eventually.HoldsAsync(async () =>
        {
            await session.PublishAsync("plant/pump-1/flow", "{\"flow\":3}"u8.ToArray(), retain: false, stopping.Token);
            return Text(standing, "State").Contains("\"alarm\":false", StringComparison.Ordinal);
        });
        await Eventually.HoldsAsync(() =>
            Text(standing, "Discovery").Contains("flameedge/live/edge-1/pumps/pump-1/state", StringComparison.Ordinal)
        );

        await Eventually.HoldsAsync(() => Text(standing, "Alarm").Contains("pump-1: silent for ", StringComparison.Ordinal));
        using var birth = JsonDocument.Parse((await fleet.AskAsync("fleet", "show", "edge-1")).Output);
        Assert.DoesNotContain(
            "pumps",
            birth.RootElement.GetProperty("birth").GetProperty("datasets").GetRawText(),
            StringComparison.Ordinal
        );

        Assert.Equal(0, (await fleet.AskAsync("fleet", "config", "edge-1", "--set", "monitors=[]")).Code);
        await Eventually.HoldsAsync(() => Text(standing, "State") + Text(standing, "Alarm") + Text(standing, "Discovery") == "");
        await stopping.CancelAsync();
        await watching;
    }

    [Fact]
    public async Task A_person_asks_for_a_device_s_history_and_hears_why_an_answer_is_refused()
    {
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("visitor"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var told = new Dictionary<string, string>(StringComparer.Ordinal);
        var watching = WatchAsync(session, "pump-2", told, stopping.Token);
        var set = await fleet.AskAsync(
            "fleet",
            "config",
            "edge-1",
            "--set",
            $"telemetry={Sensors.Replace("\"features\"", "\"classes\":[\"tight\",\"leaky\"],\"features\"", StringComparison.Ordinal)}",
            "--set",
            """monitors=[{"dataset":"pumps"}]"""
        );
        Assert.True(set.Code == 0, set.Error);

        await Eventually.HoldsAsync(async () =>
        {
            await session.PublishAsync("plant/pump-2/flow", "{\"flow\":3}"u8.ToArray(), retain: false, stopping.Token);
            await session.Live.PostAsync(
                new(new("edge-1"), "pumps", "pump-2", LiveKind.Command),
                "history 8h a1"u8.ToArray(),
                stopping.Token
            );
            return Text(told, "History").Contains("\"id\":\"a1\"", StringComparison.Ordinal);
        });
        var refusal = RefusalAsync(session, stopping.Token);
        var answers = new LiveTopic(new("edge-1"), "pumps", "pump-2", LiveKind.Answer);
        await Eventually.RepeatAsync(() => session.Live.PostAsync(answers, "leeky"u8.ToArray(), stopping.Token), until: refusal);
        Assert.Contains("did you mean 'leaky'?", await refusal, StringComparison.Ordinal);
        await stopping.CancelAsync();
        await watching;
    }

    [Fact]
    public async Task Who_answers_the_first_state_of_a_device_at_once_is_heard()
    {
        await using var agent = await fleet.JoinAsync("edge-2");
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("quick"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var paused = PauseAtSightAsync(session, new("edge-2"), stopping.Token);

        // The other tests' agent must not hear this device: three silent devices have one alarm together.
        var sensors = Sensors.Replace("plant/", "cellar/", StringComparison.Ordinal);
        var set = await fleet.AskAsync(
            "fleet",
            "config",
            "edge-2",
            "--set",
            $"telemetry={sensors}",
            "--set",
            """monitors=[{"dataset":"pumps"}]"""
        );
        Assert.True(set.Code == 0, set.Error);
        await Eventually.HoldsAsync(async () =>
        {
            await session.PublishAsync("cellar/pump-3/flow", "{\"flow\":3}"u8.ToArray(), retain: false, stopping.Token);
            return paused.IsCompleted;
        });
        await paused;
    }

    // Asks once, and ends when the state says so.
    private static async Task PauseAtSightAsync(MqttSession session, AgentId agent, CancellationToken cancellationToken)
    {
        var isAsked = false;
        await foreach (var message in session.Live.WatchAsync(agent, [LiveKind.State], cancellationToken))
        {
            if (message.Payload.Span.IndexOf("\"paused\":"u8) >= 0)
            {
                return;
            }

            if (!isAsked && message.Topic.Device == "pump-3")
            {
                isAsked = true;
                await session.Live.PostAsync(message.Topic with { Kind = LiveKind.Command }, "pause 8h"u8.ToArray(), cancellationToken);
            }
        }
    }

    private static async Task<string> RefusalAsync(MqttSession session, CancellationToken cancellationToken)
    {
        await foreach (
            var notice in session.Bulletin.WatchAsync(BulletinTopic.OfFleet(new("edge-1"), BulletinKind.Event), cancellationToken)
        )
        {
            using var said = JsonDocument.Parse(notice.Json);
            if (said.RootElement.TryGetProperty("why", out var why) && notice.Json.Span.IndexOf("/answer"u8) >= 0)
            {
                return why.ToString();
            }
        }

        return string.Empty;
    }

    private static string Text(Dictionary<string, string> standing, string kind)
    {
        lock (standing)
        {
            return standing.GetValueOrDefault(kind) ?? string.Empty;
        }
    }

    // The other test's device is monitored too.
    private static async Task WatchAsync(
        MqttSession session,
        string device,
        Dictionary<string, string> standing,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await foreach (
                var message in session.Live.WatchAsync(
                    null,
                    [LiveKind.State, LiveKind.Alarm, LiveKind.Discovery, LiveKind.History],
                    cancellationToken
                )
            )
            {
                if (message.Topic.Device == device)
                {
                    lock (standing)
                    {
                        standing[message.Topic.Kind.ToString()] = Encoding.UTF8.GetString(message.Payload.Span);
                    }
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // Seen enough.
        }
    }
}
