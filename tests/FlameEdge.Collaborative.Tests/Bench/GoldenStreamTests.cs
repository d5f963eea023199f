using FlameEdge.Collaborative.Bench;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Bench;

/// <summary>
/// The quick part of ./test long canoe-bands: every workload of the digits, also with bad helpers, and the first one of the air data.
/// The other streams take minutes, and only that script has them.
/// </summary>
[Trait("Category", "Golden")]
[Trait("group", "all")]
public class GoldenStreamTests
{
    private static readonly StreamBench s_bench = new(Streams, Data);
    private static readonly string[] s_quick = ["digits"];

    public static TheoryData<string> Files =>
        SharedData.IsAbsent
            ? [SharedData.Absent]
            :
            [
                .. System
                    .IO.Directory.EnumerateFiles(Streams, "*-s*.json.gz", SearchOption.AllDirectories)
                    .Select(path => Path.GetRelativePath(Streams, path))
                    .Order(StringComparer.Ordinal),
            ];

    /// <summary>What the folder holds of them.</summary>
    public static TheoryData<string, string, string> Cases =>
        SharedData.IsAbsent
            ? [(SharedData.Absent, "", "")]
            :
            [
                .. from dataset in s_bench.Datasets.Intersect(s_quick)
                from workload in s_bench.Workloads(dataset)
                from method in workload == "W7" ? StreamBench.BadShares : ["canoe"]
                select (dataset, workload, method),
            ];

    private static string Streams => SharedData.IsAbsent ? "" : SharedData.Path("golden", "canoe");

    private static string Data => SharedData.IsAbsent ? "" : SharedData.Path("data");

    [Theory]
    [MemberData(nameof(Cases))]
    public void Figures_are_in_the_references_bands_or_better(string dataset, string workload, string method)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        using var bands = new BandTable(Streams);

        var figures = Assert.Single(s_bench.Run(dataset, workload, [method], bands.IsolatedRate(dataset)));

        var entries = bands.Compare(figures);
        Assert.NotEmpty(entries);
        Assert.All(entries, entry => Assert.True(entry.IsReached, $"{dataset} {workload} {method}: {entry}"));
        Assert.True(workload != "W6" || figures.PayloadBytes == 0, $"{figures.PayloadBytes} bytes moved although nothing changed");
    }

    [Fact]
    public void A_run_repeats_to_the_last_bit()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var path = SharedData.Stream("digits", "W3");
        var workload = StreamFiles.Workload(path);
        var files = StreamFiles.Base(Path.Combine(Path.GetDirectoryName(path)!, workload.Base));
        var data = new StreamData(files, StreamRows.Load(Data, files.Dataset, files.Files, files.ClassNames, files.Seed));

        var first = new StreamRun(data, new RunOptions(new())).Run(workload);
        var second = new StreamRun(data, new RunOptions(new())).Run(workload);

        Assert.Equal(first.Accuracies[0], second.Accuracies[0]);
        Assert.Equal(
            first.Verdicts.Select(verdict => (verdict.Helper, verdict.Refusal)),
            second.Verdicts.Select(verdict => (verdict.Helper, verdict.Refusal))
        );
        Assert.NotEmpty(first.Verdicts);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_stored_stream_is_understood(string file)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        if (Path.GetFileName(file).StartsWith("base-", StringComparison.Ordinal))
        {
            var files = StreamFiles.Base(Path.Combine(Streams, file));
            Assert.Equal(files.ClassNames.Count, files.Model.Layers[^1]);
            Assert.All(files.Sites, site => Assert.True(site.Sequence.Count >= files.Batch));
            return;
        }

        var workload = StreamFiles.Workload(Path.Combine(Streams, file));
        Assert.All(workload.Streams, stream => Assert.Equal(16 * workload.Batches, stream.Rows.Count));
        Assert.Equal(workload.Workload == "W7", workload.Offers is not null);
    }
}
