namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>The power fails at each flush of real work.</summary>
[Trait("group", "all")]
public sealed class PowerCutTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("agent", 250)]
    [InlineData("controller", 50)]
    [InlineData("job", 200)]
    public async Task The_state_opens_after_each_cut_and_has_all_that_was_acknowledged(string program, int fewestCuts)
    {
        var cuts = await RecordedWork.CutsOfAsync(program);

        foreach (var cut in cuts)
        {
            Assert.Null(await cut.FindFaultAsync());
        }

        output.WriteLine($"{program}: {cuts.Count} cuts");
        Assert.InRange(cuts.Count, fewestCuts, int.MaxValue);
    }

    [Theory]
    [InlineData("agent", "/state-log.db")]
    [InlineData("agent", "/state.db")]
    [InlineData("agent", "/state/")]
    [InlineData("agent", "/live_devices/")]
    [InlineData("controller", ".tmp")]
    [InlineData("job", "/updates")]
    [InlineData("job", "/aggregator_0/")]
    public async Task A_cut_finds_the_loss_if_a_needed_flush_is_missing(string program, string ending)
    {
        // A manifest that never had a sure name cannot come back, so only the flushes after its deletion are left out.
        var flushes = 0;
        var cuts = await RecordedWork.CutsOfAsync(program, path =>
            path.EndsWith(ending, StringComparison.Ordinal) && (ending != "/live_devices/" || ++flushes > 6)
        );

        Assert.True(
            await cuts.Reverse()
                .ToAsyncEnumerable()
                .AnyAsync(static async (cut, _) => await cut.FindFaultAsync() is not null, TestContext.Current.CancellationToken)
        );
    }
}
