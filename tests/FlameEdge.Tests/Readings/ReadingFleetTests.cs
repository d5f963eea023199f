using System.Text;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using MQTTnet;
using static FlameEdge.AlarmChangeType;
using static FlameEdge.Tests.Readings.ReadingHost;

namespace FlameEdge.Tests.Readings;

/// <summary>The readings of a program within a fleet, and the alarms of that fleet.</summary>
[Trait("group", "broker")]
public class ReadingFleetTests
{
    private enum Condition
    {
        Ok,
        Worn,
    }

    [Fact]
    public async Task A_job_learns_from_the_labels_in_readings_that_came_faster_than_a_sensor_may_send()
    {
        await using var host = new FleetHost(static flame =>
            flame
                .AddBroker()
                .AddController()
                .AddClient(static client => client.Timeout = Eventually.Limit)
                .AddAgent(static agent => agent.Name = "hall")
                .AddReadings("presses", static dataset =>
                {
                    dataset.Classes = ["Ok", "Worn"];
                    dataset.Label.Field = "State";
                    dataset.Reservoir.Capacity = 200;
                })
        );
        await host.StartAsync();
        var readings = host.Program.Services.GetRequiredService<FlameEdgeReadings>();
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        // A sensor may send 60,000 messages at once.
        for (var row = 0; row < 70_000; row++)
        {
            var state = row / 100 % 2 == 0 ? Condition.Ok : Condition.Worn;
            await readings.WriteAsync("presses", "press-1", new { Wear = (4 * (int)state) + (row % 7 / 7.0), State = state }, Token);
        }

        var typo = await Assert.ThrowsAsync<ArgumentException>(() =>
            readings.WriteAsync("presses", "a", new { Wear = 1, State = "Wron" }, Token)
        );
        Assert.Contains("none of the classes Ok, Worn", typo.Message, StringComparison.Ordinal);
        await client.SubmitTextAsync(
            """
            job: wear
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: presses, onBoard: presses, holdOut: 20%, standardize: pooled }]
            model: { kind: softmax }
            training: { learningRate: 0.5 }
            rounds: { count: 3, deadline: 10m }
            """,
            cancellationToken: Token
        );
        var end = await client.WatchJobAsync("wear", Token).LastAsync(Token);

        Assert.Equal((JobPhase.Completed, 1), (end.State, end.Accuracy));
        Assert.DoesNotContain("It is dropped", host.Log.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_gets_the_alarms_that_began_and_ended_while_it_or_the_agent_had_no_broker()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var ofAgent = new TcpProxy(() => broker.Port);
        await using var ofClient = new TcpProxy(() => broker.Port);
        ofAgent.Cut(staysDown: true);
        await using var host = await StartAsync(
            static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{ofAgent.Port}"),
            ("FlameEdge:Mqtt:ReconnectAtMost", "00:00:00.2")
        );
        await using var client = PatientClient.At($"mqtt://127.0.0.1:{ofClient.Port}");
        await using var local = host.Readings.WatchAlarmsAsync(Token).GetAsyncEnumerator(Token);
        await using var fleet = client.WatchAlarmsAsync(Token).Where(static change => change.Type != Delayed).GetAsyncEnumerator(Token);

        // The agent has never had its broker.
        await RaiseAndCompareAsync(2, ofAgent.Restore);
        await RaiseAndCompareAsync(1, static () => { });
        ofClient.Cut(staysDown: true);
        await RaiseAndCompareAsync(6, ofClient.Restore);
        ofAgent.Cut(staysDown: true);
        await RaiseAndCompareAsync(1, ofAgent.Restore);

        async Task RaiseAndCompareAsync(int alarms, Action repair)
        {
            List<AlarmChange> raised = [];
            for (var step = 0; step < 2 * alarms; step++)
            {
                await host.Readings.WriteAsync("presses", "press-1", new { oil = step % 2 == 0 ? 90 : 60 }, Token);
                Assert.True(await local.MoveNextAsync());
                raised.Add(local.Current);
            }

            repair();
            foreach (var change in raised)
            {
                Assert.True(await fleet.MoveNextAsync());
                Assert.Equal(change, fleet.Current);
            }
        }
    }

    [Fact]
    public async Task A_client_is_told_of_an_agent_that_sends_no_journal()
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder["policy.json"], """{ "history": false }""", Token);
        await using var host = new FleetHost(
            static flame =>
                flame.AddBroker().AddClient().AddAgent(static one => one.Name = "hall").AddReadings("presses").AddMonitor("presses"),
            ("FlameEdge:Agent:policy", folder["policy.json"]),
            ("FlameEdge:Client:Timeout", "00:02:00")
        );
        await host.StartAsync();
        await host.Program.Services.GetRequiredService<FlameEdgeReadings>().WriteAsync("presses", "press-1", new { oil = 60 }, Token);

        var notice = await host.Program.Services.GetRequiredService<FlameEdgeClient>().WatchAlarmsAsync(Token).FirstAsync(Token);

        Assert.Equal((Delayed, "hall"), (notice.Type, notice.Agent));
        Assert.Contains("sends no journal", notice.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sensors_at_the_broker_are_watched_beside_the_programs_readings()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var host = await StartAsync(
            static flame => flame.AddReadings("presses").AddMonitor("presses").AddMonitor("pumps", LimitOil),
            ("FlameEdge:Mqtt:Broker", $"{broker.Uri}"),
            ("FlameEdge:Agent:telemetry:0:name", "pumps"),
            ("FlameEdge:Agent:telemetry:0:filter", "pumps/+"),
            ("FlameEdge:Agent:telemetry:0:deviceLevel", "1"),
            ("FlameEdge:Agent:telemetry:0:fields:0", "oil"),
            ("FlameEdge:Agent:telemetry:0:window:samples", "4")
        );
        await host.Readings.WriteAsync("presses", "press-1", new { load = 3 }, Token);
        await using var client = PatientClient.At($"{broker.Uri}");
        using var sensor = new MqttClientFactory().CreateMqttClient();
        await sensor.ConnectAsync(new MqttClientOptionsBuilder().WithTcpServer("127.0.0.1", broker.Port).Build(), Token);

        var alarm = client.WatchAlarmsAsync(Token).FirstAsync(Token).AsTask();
        await Eventually.RepeatAsync(
            () => sensor.PublishBinaryAsync("pumps/p1", Encoding.UTF8.GetBytes("""{"oil":90}"""), cancellationToken: Token),
            alarm
        );

        var began = await alarm;
        Assert.Equal((Began, "pumps", "p1"), (began.Type, began.Dataset, began.Device));
        Assert.Empty(await host.StopAsync());
    }
}
