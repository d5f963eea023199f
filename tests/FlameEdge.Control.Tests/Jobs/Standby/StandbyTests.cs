using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control.Jobs.Standby;

/// <summary>When a standby takes over, and with what.</summary>
[Collection(VirtualClock.Alone)]
public sealed class StandbyTests
{
    private static readonly TimeSpan s_long = TimeSpan.FromSeconds(40);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_has_a_job_before_that_is_answered_and_goes_on_with_it_when_the_active_one_is_silent()
    {
        await using var pair = new ControllerPair();
        var standby = await pair.StartBothAsync();

        var answer = await pair.SubmitAsync();
        Assert.Equal((null, 1), (answer.Warning, await pair.JobsOfAsync("b")));
        pair.Clock.Pass(s_long);
        Assert.Equal(0, standby.Epoch);
        Assert.Equal(await ContentOfAsync(pair, "a"), await ContentOfAsync(pair, "b"));

        await pair.StopAsync("a");
        var stopped = pair.Clock.Elapsed;
        await pair.UntilAsync(() => pair.StatusOf("b") is not null && pair.StatusOf("a") is null);

        Assert.InRange((pair.Clock.Elapsed - stopped).TotalSeconds, 8, 13);
        Assert.Equal((answer.Generation, 2), (pair.StatusOf("b")?.Generation, standby.Epoch));
        var named = pair.Board.Posted.Last(static notice => notice.Topic == StandbyTopics.Active);
        Assert.Equal("b", FleetJson.Read(named.Json.Span, FleetJson.Default.ControllerBirth)?.Controller);
    }

    [Theory]
    [InlineData(0, "upgrade old:")]
    [InlineData(Protocol.Number + 1, "upgrade the controller:")]
    public async Task One_of_another_release_gets_no_copy_and_is_a_problem_while_it_runs(int protocol, string remedy)
    {
        await using var pair = new ControllerPair();
        await pair.StartAsync("a", isStandby: false, "is in charge");
        var topic = BulletinTopic.OfFleet(new("old"), BulletinKind.Birth);
        ControllerBirth birth = new()
        {
            Controller = "old",
            Epoch = 0,
            Session = "x",
            Standby = true,
            Protocol = protocol,
        };
        IReadOnlyList<FleetProblem>? Problems() =>
            FleetJson
                .Read(pair.Board.Posted.Last(static one => one.Topic == ProblemList.Topic).Json.Span, FleetJson.Default.ProblemList)
                ?.Problems;

        await pair.Board.PostAsync(topic, FleetJson.Write(birth, FleetJson.Default.ControllerBirth), Token);
        pair.Clock.Pass(TimeSpan.FromSeconds(5));
        await pair.Board.PostAsync(topic with { Kind = BulletinKind.Event }, BrokerEcho.Beat(new() { Name = "old", Session = "x" }), Token);
        await pair.UntilAsync(() => Problems() is [_]);

        Assert.StartsWith(remedy, Problems()?[0].Text, StringComparison.Ordinal);
        var births = pair.Board.Posted.Where(one => one.Topic == topic with { Agent = new("a") });
        Assert.All(births, static one => Assert.Null(FleetJson.Read(one.Json.Span, FleetJson.Default.ControllerBirth)?.Copy));
        await pair.UntilAsync(() => Problems() is []);
    }

    [Fact]
    public async Task It_has_the_configuration_of_a_retired_gateway_before_the_broker_loses_that()
    {
        await using var pair = new ControllerPair();
        await pair.StartBothAsync();
        var topic = BulletinTopic.OfFleet(new("gw"), BulletinKind.Config);
        var text = """{"labels":{"site":"north"}}"""u8.ToArray();
        await pair.Board.PostAsync(topic, text, Token);

        await pair.Board.PostAsync(topic with { Agent = new("a") }, """{"forgotten":{"gw":true}}"""u8.ToArray(), Token);
        await pair.UntilAsync(() => pair.Board.Posted.Any(notice => notice.Topic == topic && notice.Json.IsEmpty));
        await pair.StopAsync("a");
        await pair.UntilAsync(() => pair.Log.Lines.Any(static line => line.Contains("'b' is in charge", StringComparison.Ordinal)));
        var question = """{"ask":"retired-config","agent":"gw"}"""u8.ToArray();
        await pair.Board.PostAsync(BulletinTopic.OfFleet(new("desk"), BulletinKind.Event), question, Token);

        await pair.UntilAsync(() => Answer() is not null);
        Assert.Equal(
            new()
            {
                Agent = "gw",
                IsRetired = true,
                Message = Convert.ToBase64String(text),
            },
            Answer()
        );

        RetiredConfig? Answer() =>
            pair
                .Board.Posted.Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing)?.Retired)
                .OfType<RetiredConfig>()
                .FirstOrDefault();
    }

    [Fact]
    public async Task A_standby_with_the_default_name_gets_a_copy()
    {
        await using var pair = new ControllerPair();
        await pair.StartBothAsync();
        await pair.StopAsync("b");
        await pair.StartAsync(ControllerOptions.UsualName, isStandby: true, "has a copy of 'a'");

        var answer = await pair.SubmitAsync();

        Assert.Equal((null, 1), (answer.Warning, await pair.JobsOfAsync(ControllerOptions.UsualName)));
    }

    [Fact]
    public async Task A_submission_that_no_standby_has_copied_is_answered_with_a_warning()
    {
        await using var pair = new ControllerPair();
        await pair.StartBothAsync();
        await pair.StopAsync("b");

        var answer = await pair.SubmitAsync();

        Assert.StartsWith("no standby has copied this request within 2 s", answer.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_of_a_fleet_takes_over_but_one_without_a_copy_does_not()
    {
        await using var pair = new ControllerPair();
        var first = await pair.StartAsync("a", isStandby: true, "is in charge");
        await pair.StopAsync("a");

        var empty = await pair.StartAsync("b", isStandby: true, "it has no copy of the newest state");
        pair.Clock.Pass(s_long);
        var again = await pair.StartAsync("a", isStandby: true, "has a copy of 'a'");

        Assert.Equal((1, 0, 2), (first.Epoch, empty.Epoch, again.Epoch));
    }

    [Fact]
    public async Task A_controller_that_has_lost_its_folder_calls_the_job_unknown_and_does_not_empty_the_copy()
    {
        await using var pair = new ControllerPair();
        await pair.StartBothAsync();
        await pair.SubmitAsync();
        await pair.StopAsync("a");
        pair.States.Remove("a");

        await pair.StartAsync("a", isStandby: false, "this folder has 1 jobs from another state");

        await pair.UntilAsync(() => pair.StatusOf("a")?.State == JobPhase.Unknown);
        Assert.Contains("Start the controller that has its state folder", pair.StatusOf("a")?.Reason, StringComparison.Ordinal);
        Assert.Equal(1, await pair.JobsOfAsync("b"));
    }

    [Fact]
    public void Silence_counts_only_while_the_own_echo_returns()
    {
        var seen = new SeenControllers(new() { Name = "b", IsStandby = true });
        seen.Take(
            new()
            {
                Controller = "a",
                Epoch = 1,
                Session = "s",
            },
            TimeSpan.Zero
        );
        int[] echoes = [0, 2, 4, 30, 32, 34, 36, 38, 40];

        var silent = Enumerable
            .Range(0, 50)
            .Where(second =>
            {
                if (echoes.Contains(second))
                {
                    seen.TakeEcho("b", TimeSpan.FromSeconds(second));
                }

                return seen.IsActiveSilent(TimeSpan.FromSeconds(second));
            });

        Assert.Equal([40, 41, 42, 43, 44], silent);
    }

    private static async Task<string[]> ContentOfAsync(ControllerPair pair, string name) =>
        [.. (await pair.States[name].BlobsOf(ContentEndpoint.Controller).ListAsync(Token)).Order(StringComparer.Ordinal)];
}
