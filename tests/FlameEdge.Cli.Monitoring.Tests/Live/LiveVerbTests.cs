using System.Threading.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Cli.Tests.Fleet;
using FlameEdge.Client.Devices;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Live;

/// <summary><c>live</c> with a running agent whose sensors send.</summary>
[Trait("group", "broker")]
public sealed class LiveVerbTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    private const string Sensors =
        """[{"name":"pumps","filter":"plant/+/flow","deviceLevel":1,"fields":["flow"],"window":{"samples":1},"features":["mean"]}]""";

    [Fact]
    public async Task People_see_devices_and_a_key_raises_a_test_alarm()
    {
        Assert.Equal(
            0,
            (
                await fleet.AskAsync(
                    "fleet",
                    "config",
                    "edge-1",
                    "--set",
                    $"telemetry={Sensors}",
                    "--set",
                    """monitors=[{"dataset":"pumps","silentAfter":"1h"}]"""
                )
            ).Code
        );
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("person"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        await Eventually.HoldsAsync(async () =>
        {
            await session.PublishAsync(
                "plant/Pump [1]/flow",
                "{\"flow\":3}"u8.ToArray(),
                retain: false,
                TestContext.Current.CancellationToken
            );
            return (await fleet.AskAsync("live", "--list")).Output.Contains("Pump [1]   learning", StringComparison.Ordinal);
        });

        var screen = new LiveScreen(new DeviceText(TimeProvider.System));
        var keys = Channel.CreateUnbounded<ConsoleKeyInfo>();
        var feed = new LiveFeed(
            session.Live,
            session.Bulletin,
            session.Agent,
            static agent => agent.Value == "edge-1",
            TimeProvider.System
        );
        var pressed = new Queue<(string Awaited, char Key)>([
            ("Pump [1]   learning", 't'),
            ("Pump [1]   alarm", 'p'),
            ("Pump [1]   paused", 'r'),
            ("Pump [1]   alarm", 'q'),
        ]);
        await new ScreenLoop(
            feed,
            new RequestSender(session.Live, session.Bulletin),
            () => session.IsConnected,
            TimeProvider.System
        ).RunAsync(
            screen,
            keys.Reader,
            () =>
            {
                if (
                    pressed.TryPeek(out var next)
                    && Devices.Shown(screen.Render(120, 24), 120).Contains(next.Awaited, StringComparison.Ordinal)
                )
                {
                    keys.Writer.TryWrite(new(pressed.Dequeue().Key, ConsoleKey.None, shift: false, alt: false, control: false));
                }
            },
            new CancellationTokenSource(Eventually.Limit).Token
        );

        Assert.True(
            screen.IsOver,
            $"the screen never showed '{(pressed.TryPeek(out var missing) ? missing.Awaited : "")}':\n{Devices.Shown(screen.Render(120, 24), 120)}"
        );
        var watched = await fleet.AskUntilAsync("\"condition\":", "live", "--format", "json", "--agent", "edge-*");
        Assert.Equal((0, ""), (watched.Code, watched.Error));
        Assert.StartsWith("""{"agent":"edge-1","dataset":"pumps","device":"pump-1-""", watched.Output, StringComparison.Ordinal);
        Assert.Equal("", (await fleet.AskAsync("live", "--list", "--format", "json", "--agent", "kitchen-*")).Output);
    }

    [Fact]
    public async Task Into_a_pipe_it_ends_once_nobody_reads()
    {
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("line-1"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        await using var piped = RunningProgram.Start(
            "/bin/sh",
            [
                "-c",
                $"dotnet '{Path.Combine(AppContext.BaseDirectory, "flame-edge.dll")}' live --format json --agent line-1 --broker {fleet.Url} | head -n 1",
            ]
        );
        var ending = piped.EndAsync();
        var state = Devices.StateOf("press-1");
        await Eventually.RepeatAsync(
            () => session.Live.PostAsync(state.Topic, state.Payload, TestContext.Current.CancellationToken),
            until: ending
        );

        Assert.StartsWith(
            """{"agent":"line-1","dataset":"presses","device":"press-1","condition":"ok",""",
            Assert.Single((await ending).Output.TrimEnd().Split('\n')),
            StringComparison.Ordinal
        );
    }
}
