using FlameEdge.Cli;
using FlameEdge.Cli.Tests;
using FlameEdge.Cli.Tests.Run;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;

namespace FlameEdge.Scenarios.Planning;

/// <summary><c>run</c>, <c>job validate</c> and <c>FromCsv</c> compare the sites' columns alike.</summary>
public sealed class SiteUnitTests : IDisposable
{
    private const string Named = "the values of 'amps' are about 1000 times larger";

    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("model.kind=trees")]
    [InlineData("model.kind=mlp")]
    [InlineData("datasets.files.holdOut=0%")]
    public async Task The_tool_refuses_a_site_in_milliamperes(string setting)
    {
        string[] words = [.. Write(static amps => amps * 1000), "--label", "state", "--set", setting];

        var run = await Outcome.OfAsync(["run", .. words, "--out", _files.Out, "--simulate"]);
        var validated = await Outcome.OfAsync(["job", "validate", .. words]);

        Assert.Equal((ExitCode.BadData, ExitCode.BadData), (run.Code, validated.Code));
        Assert.Contains($"pump-2.csv: {Named}", run.LastLine, StringComparison.Ordinal);
        Assert.Contains($"pump-2.csv: {Named}", validated.Output + validated.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_gets_that_refusal()
    {
        var job = FlameEdgeJob.FromCsv(Write(static amps => amps * 1000), "state");

        var refusal = await Assert.ThrowsAsync<DatasetException>(() =>
            FlameEdgeJob.RunAsync(job, new() { Simulate = true }, cancellationToken: TestContext.Current.CancellationToken)
        );

        Assert.Contains(Named, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_local_scale_learns_all_sites()
    {
        await _files.LearnAsync([.. Write(static amps => amps * 1000), "--label", "state", "--set", "datasets.files.standardize=local"]);

        Assert.Equal(1, Result.Rounds[^1].Accuracy);
    }

    [Fact]
    public async Task A_stuck_column_is_a_doubt_of_the_result()
    {
        await _files.LearnAsync([.. Write(static _ => 0), "--label", "state", "--simulate"]);

        Assert.Contains(Result.Doubts ?? [], static doubt => doubt.Contains("pump-2.csv: 'amps' is always 0", StringComparison.Ordinal));
    }

    private JobResult Result => JobResult.Read(Path.Combine(_files.Out, "result.json"));

    private string[] Write(Func<int, int> atLastSite) =>
        [
            .. Enumerable
                .Range(0, 3)
                .Select(site => _files.Table($"pump-{site}.csv", "heat,amps,state", row =>
                    {
                        var amps = 50 + (row % 2 * 10) + (row % 3);
                        return $"{site + (row * 5 % 7)}.5,{(site == 2 ? atLastSite(amps) : amps)},{(row % 2 == 0 ? "ok" : "worn")}";
                    })),
        ];
}
