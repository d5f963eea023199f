using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Fleet.BridgedSite;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Two sites have their own mosquitto, each with <c>brokers/mosquitto/bridge.conf</c>.</summary>
[Trait("group", "broker")]
public sealed class BridgeTests
{
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

    [Fact]
    public async Task A_job_of_two_sites_completes_although_both_lines_are_cut()
    {
        using var folder = new TemporaryFolder();
        using var log = new TestOutput();
        await using var fleet = await StartFleetAsync();
        await using var north = await StartAsync(fleet, "press-1");
        await using var south = await StartAsync(fleet, "press-2");
        await using var first = new JoinedAgent("press-1", UrlOf(north.Broker), folder["north"], s_sample, log);
        await using var second = new JoinedAgent("press-2", UrlOf(south.Broker), folder["south"], s_sample, log);
        await using var person = await VisitAsync(fleet);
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
                "rounds={ count: 40, quorum: all, deadline: 10m }",
            ];
            var job = Outcome.OfAsync(["job", "submit", s_sample, "--watch", "--timeout", "120", .. settings, .. broker]);
            var round = person.Own.WatchAsync(["flameedge/job/+/+/round"], stopping.Token).FirstAsync(stopping.Token).AsTask();
            await Eventually.HoldsAsync(() => round.IsCompletedSuccessfully, log.ToString);

            north.Line.Cut();
            south.Line.Cut();

            Assert.False(job.IsCompleted, "the job has ended before the cut");
            await Eventually.HoldsAsync(() => job.IsCompleted, log.ToString);
            var outcome = await job;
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
    public void Each_topic_of_the_fleet_names_the_sites_agent_and_no_other_member() =>
        Assert.All(ShippedLines.Where(static line => line.StartsWith("topic ", StringComparison.Ordinal)), static line =>
            Assert.Matches(@"^topic flameedge/[a-z]+(/\+)*/gw-1(/\+)*(/[a-z]+)? (in|out) [01]$", line)
        );

    [Fact]
    public void No_topic_goes_both_ways()
    {
        var filters = ShippedLines
            .Select(static line => line.TrimStart('#').Split(' '))
            .Where(static words => words[0] == "topic")
            .ToLookup(static words => words[2], static words => words[1].Split('/'), StringComparer.Ordinal);

        Assert.Equal(["out", "in"], filters.Select(static direction => direction.Key));
        Assert.All(filters["out"], sent => Assert.DoesNotContain(filters["in"], received => ShareTopic(sent, received)));

        // An agent sends nothing to itself through a broker.
        static bool ShareTopic(string[] one, string[] other) =>
            (one.Length == other.Length || one[^1] == "#" || other[^1] == "#")
            && one.Zip(other).All(Overlap)
            && (one, other) is not ([_, "here" or "data", _, _, _, "gw-1", ..], [_, _, _, _, _, _, "gw-1", ..]);

        static bool Overlap((string Sent, string Received) level) =>
            level.Sent == level.Received || level is ("+" or "#", _) or (_, "+" or "#");
    }
}
