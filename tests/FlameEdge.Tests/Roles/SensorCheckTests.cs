using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using SensorCheck;

namespace FlameEdge.Tests.Roles;

/// <summary>samples/sensor-check. The expected means and medians were calculated from its files with Python.</summary>
public sealed class SensorCheckTests
{
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "sensor-check");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Two_odd_sensors_are_found_without_a_broker()
    {
        using var log = new TestLog();
        var options = new FlameEdgeJobOptions { Loggers = log };
        options.Roles.Add("reporter", Reporter.RunAsync).Add("checker", Checker.RunAsync);

        using var result = await FlameEdgeJob.RunAsync(s_sample, options, cancellationToken: Token);

        Assert.Equal(["pressure of press-2: 2147.4, usual is 150.5", "vibration of press-5: 0.0, usual is 2.1"], Findings(log));
        Assert.Equal(2, log.Warnings.Count());
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task The_same_classes_compare_within_each_hall_of_a_fleet()
    {
        var port = FreePort.Find();
        await using var center = new FleetHost(static flame => flame.AddBroker().AddController(), ("FlameEdge:Broker:Port", $"{port}"));
        await center.StartAsync();
        await using var north = Hall("north", port, "press-1", "press-2", "press-3");
        await using var south = Hall("south", port, "press-4", "press-5", "press-6");
        await Task.WhenAll(north.StartAsync(), south.StartAsync());
        await Task.WhenAll(north.ReadyAsync(), south.ReadyAsync());
        await using var client = PatientClient.At($"mqtt://127.0.0.1:{port}");

        await client.SubmitAsync(Path.Combine(s_sample, "halls.yaml"), cancellationToken: Token);
        var last = await client.WatchJobAsync("sensor-check", Token).LastAsync(Token);

        Assert.True(last.State == Control.Jobs.JobPhase.Completed, $"{last.State}: {last.Reason}\n{north.Log}");

        // An agent withholds the four rows of the class 'worn', so these are the figures of the other twenty.
        Assert.Equal(["pressure of press-2: 2144.3, usual is 149.8"], Findings(north.Log));
        Assert.Equal(["vibration of press-5: 0.0, usual is 1.8"], Findings(south.Log));
    }

    private static FleetHost Hall(string name, int port, params string[] presses) =>
        new(
            flame =>
            {
                flame.AddAgent(agent => agent.Name = name).Roles.Add("reporter", Reporter.RunAsync).Add("checker", Checker.RunAsync);
                Array.ForEach(presses, press => flame.AddRows(press, "state", (_, _) => RowsOf(press)));
            },
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{port}"),
            ("FlameEdge:Agent:labels:hall", name)
        );

    private static IAsyncEnumerable<Dictionary<string, object?>> RowsOf(string press)
    {
        string[][] lines = [.. File.ReadLines(Path.Combine(s_sample, $"{press}.csv")).Select(static line => line.Split(','))];
        return lines[1..]
            .Select(cells => lines[0].Zip(cells).ToDictionary(static cell => cell.First, object? (cell) => cell.Second))
            .ToAsyncEnumerable();
    }

    private static string[] Findings(TestLog log) =>
        [.. log.Lines.SelectMany(static line => line.Split("check the ").Skip(1)).Order(StringComparer.Ordinal)];
}
