using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Two sites have their own mosquitto, each with <c>brokers/mosquitto/bridge.conf</c>.</summary>
[Trait("group", "broker")]
public sealed class BridgeTests
{
    private static readonly string s_file = Path.Combine(SharedData.RepositoryRoot, "brokers", "mosquitto", "bridge.conf");
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

    [Fact]
    public async Task A_job_of_two_sites_completes_through_our_configuration()
    {
        using var folder = new TemporaryFolder();
        using var log = new TestOutput();
        await using var fleet = await Mosquitto.StartAsync();
        await using var north = await StartSiteAsync(fleet, "press-1", "press-2");
        await using var south = await StartSiteAsync(fleet, "press-2", "press-1");
        await using var first = new JoinedAgent("press-1", UrlOf(north), folder["north"], s_sample, log);
        await using var second = new JoinedAgent("press-2", UrlOf(south), folder["south"], s_sample, log);
        using var stopping = new CancellationTokenSource();
        string[] broker = ["--broker", UrlOf(fleet)];
        var controller = FlameEdgeHost.RunAsync(
            ["controller", "--state", folder["state"], .. broker],
            null,
            null,
            log,
            log,
            stopping.Token
        );
        try
        {
            string[] settings =
            [
                "--set",
                "datasets.presses.devices=[press-1, press-2]",
                "--set",
                "rounds={ count: 2, quorum: all, deadline: 10m }",
            ];
            var outcome = await Outcome.OfAsync(["job", "submit", s_sample, "--watch", "--timeout", "120", .. settings, .. broker]);

            Assert.True(outcome.Code == ExitCode.Ok, $"{outcome}\n{log}");
            Assert.Contains("completed", outcome.Output, StringComparison.Ordinal);
        }
        finally
        {
            await stopping.CancelAsync();
            await controller;
        }
    }

    [Fact]
    public void No_topic_goes_both_ways()
    {
        var filters = File.ReadLines(s_file)
            .Select(static line => line.TrimStart('#').Split(' '))
            .Where(static words => words[0] == "topic")
            .ToLookup(static words => words[2], static words => words[1].Split('/'), StringComparer.Ordinal);

        Assert.Equal(["out", "in"], filters.Select(static direction => direction.Key));
        Assert.All(filters["out"], sent => Assert.DoesNotContain(filters["in"], received => ShareTopic(sent, received)));

        static bool ShareTopic(string[] one, string[] other) =>
            (one.Length == other.Length || one[^1] == "#" || other[^1] == "#") && one.Zip(other).All(Overlap);

        static bool Overlap((string Sent, string Received) level) =>
            level.Sent == level.Received || level is ("+" or "#", _) or (_, "+" or "#");
    }

    private static string UrlOf(Mosquitto broker) => $"mqtt://127.0.0.1:{broker.Port}";

    // Replaces only what the file asks its reader to replace.
    private static Task<Mosquitto> StartSiteAsync(Mosquitto fleet, string agent, string peer)
    {
        var lines = File.ReadLines(s_file)
            .Select(line => line.StartsWith("address ", StringComparison.Ordinal) ? $"address 127.0.0.1:{fleet.Port}" : line)
            .Select(line => line.Replace("gw-1", agent, StringComparison.Ordinal).Replace("gw-2", peer, StringComparison.Ordinal));
        return Mosquitto.StartAsync(new MosquittoSetup { More = [.. lines] });
    }
}
