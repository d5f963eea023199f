using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>
/// A fleet whose policy requires signatures, at a broker that was taken over: it changes, moves, repeats and strips messages.
/// </summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "broker")]
public partial class SignedFleetTests
{
    [Fact]
    public Task Signed_work_runs_and_nothing_that_the_broker_makes_of_it_does()
    {
        var clock = new VirtualClock(TimeProvider.System.GetUtcNow());
        return clock.RunSlowlyAsync(PlayAsync(clock));
    }

    private static async Task PlayAsync(VirtualClock clock)
    {
        await using var fleet = await RuledFleet.StartSignedAsync(clock);
        var submitted = await fleet.AskAsync("job", "submit", fleet.JobFile("first"), "--with-data");
        Assert.True(submitted.Code == 0, submitted.Error);
        await fleet.HearAsync("job/first/boss/state", "\"completed\"");
        var request = await fleet.HearAsync("job/first/desk/desired", "\"signed\"");
        var task = await fleet.HearAsync("fleet/press-1/task", "\"first\"");
        Assert.Equal(0, (await fleet.AskAsync("job", "delete", "first")).Code);
        await fleet.HearAsync("job/first/boss/state", string.Empty);

        // Repeated, moved, and stripped.
        await fleet.ForgeAsync("job/first/desk/desired", request, isRetained: false);
        await fleet.ForgeAsync("job/second/desk/desired", request, isRetained: false);
        await fleet.ForgeAsync("job/third/desk/desired", Signature().Replace(request, "}"), isRetained: false);
        await fleet.SettleAsync();
        Assert.Equal("[]", (await fleet.AskAsync("job", "list", "--format", "json")).Output.Trim());

        await RefusedAsync(fleet, task, "revision");
        await RefusedAsync(fleet, Revision().Replace(task, "\"revision\":900"), "belongs to another text or topic");
        await RefusedAsync(fleet, Signature().Replace(Revision().Replace(task, "\"revision\":901"), "}"), "it is not signed");

        await fleet.ForgeAsync("fleet/press-1/config", """{"labels":{"site":"north"}}""", isRetained: true);
        await fleet.HearAsync("fleet/press-1/state", "it is not signed");
        await fleet.ForgeAsync(
            "fleet/press-1/config",
            await fleet.SignAsync("desk", "fleet/press-1/config", """{"labels":{"site":"south"}}"""),
            isRetained: true
        );
        await fleet.HearAsync("fleet/press-1/birth", "\"south\"");
        await fleet.ForgeAsync(
            "fleet/press-1/config",
            await fleet.SignAsync("press-1", "fleet/press-1/config", """{"labels":{"site":"west"}}"""),
            isRetained: true
        );
        await fleet.HearAsync("fleet/press-1/state", "which is not an operator");

        // The policy requires a signature, so only a signed list of problems gives this line.
        var health = await fleet.AskAsync("doctor");
        Assert.Contains("ok   problems: the controller lists none", health.Output, StringComparison.Ordinal);
    }

    private static async Task RefusedAsync(RuledFleet fleet, string task, string why)
    {
        await fleet.ForgeAsync("fleet/press-1/task", task, isRetained: true);
        await fleet.HearAsync("fleet/press-1/event", why);
    }

    [GeneratedRegex(""",?"signed":\{.*\}\}$""", RegexOptions.Singleline, 60_000)]
    private static partial Regex Signature();

    [GeneratedRegex("\"revision\":[0-9]+", RegexOptions.None, 60_000)]
    private static partial Regex Revision();
}
