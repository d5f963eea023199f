using System.Text;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

[Trait("group", "all")]
public sealed class ReadingBudgetTests : TemporaryFiles
{
    // A quarter is the agent's own, so data may take 6 MB.
    private const long Limit = 8_000_000;

    public static TheoryData<string> Kinds => ["short rows", "wide rows", "long texts", "released", "idx", "stream"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_file_beyond_the_limit_is_named_before_it_is_in_memory(string kind)
    {
        var read = Reading(kind);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var error = Assert.Throws<DatasetException>(() => ReadingBudget.Within(Limit, read, TestContext.Current.CancellationToken));

        // Arrays that double have allocated twice their size, and texts are made once more. Each whole file would take above 40 MB.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4 * Limit);
        Assert.Matches(@"large\.\w+\.gz: the data need more than the 6 MB .* limits.memoryBytes of 8 MB", error.ForOthers);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_reading_that_is_stopped_ends(string kind)
    {
        var read = Reading(kind);

        Assert.Throws<OperationCanceledException>(() => ReadingBudget.Within(null, read, new CancellationToken(canceled: true)));
    }

    [Fact]
    public async Task Files_that_fit_one_by_one_count_together_also_on_another_thread()
    {
        var text = Repeated("x,y,z,state\n", "1,2,3,a\n4,5,6,b\n", 40_000);
        string[] paths = [.. Enumerable.Range(0, 4).Select(file => Write($"day-{file}.csv", text))];
        var loader = new DatasetLoader();
        var token = TestContext.Current.CancellationToken;

        Assert.Equal(80_000, (await LoadAsync(Csv(paths[0]))).Count);
        var error = await Assert.ThrowsAsync<DatasetException>(() => LoadAsync(Csv(paths)));

        Assert.Contains("limits.memoryBytes", error.Message, StringComparison.Ordinal);

        Task<FlameEdge.Models.Dataset> LoadAsync(DatasetSpec dataset) =>
            ReadingBudget.Within(Limit, () => loader.ReadAsync(dataset, ready => ready.Load(dataset), token), token);
    }

    [Fact]
    public void A_call_reads_by_itself_if_the_worker_that_it_waited_for_is_stopped()
    {
        var dataset = Csv(Write("rows.csv", "x,state\n1,a\n2,b\n"));
        var calls = 0;

        var rows = new DatasetLoader().Read(
            dataset,
            loader => ++calls == 1 ? throw new OperationCanceledException() : loader.Load(dataset),
            TestContext.Current.CancellationToken
        );

        Assert.Equal(2, rows.Count);
    }

    private static DatasetSpec Csv(params string[] paths) =>
        ReferenceSpecs.Dataset(
            new SourceSpec
            {
                Format = "csv",
                Paths = paths,
                Label = "state",
            },
            null,
            null
        );

    private static string Repeated(string head, string row, int count) =>
        new StringBuilder(head).Insert(head.Length, row, count).ToString();

    private Func<object> Reading(string kind)
    {
        var loader = new DatasetLoader();
        switch (kind)
        {
            case "idx":
                var images = Write("large.idx.gz", Packed(Idx(new byte[50_000_000], 5000, 100, 100)));
                var labels = Write("labels.idx", Idx(new byte[5000], 5000));
                var source = new SourceSpec
                {
                    Format = "idx",
                    Paths = [images],
                    LabelsPath = labels,
                };
                return () => loader.Load(ReferenceSpecs.Dataset(source, null, null));
            case "stream":
                var stream = Large("json", Repeated("{\"streams\":[{\"rows\":[", "1,", 10_000_000));
                return () => StreamFiles.Workload(stream);
            default:
                var dataset = Csv(Large("csv", Table(kind)));
                return kind == "released" ? () => loader.LoadReleased(dataset) : () => loader.Load(dataset);
        }
    }

    private static string Table(string kind) =>
        kind switch
        {
            "wide rows" => Repeated(
                string.Concat(Enumerable.Range(0, 2000).Select(static column => $"c{column},")) + "state\n",
                Repeated("", "1,", 2000) + "a\n",
                5000
            ),
            "long texts" => "x,state\n"
                + string.Concat(Enumerable.Range(0, 2000).Select(static row => $"1,{new string('t', 10_000)}{row}\n")),
            _ => Repeated("x,state\n", "1,a\n", 4_000_000),
        };

    private string Large(string format, string text) => Write($"large.{format}.gz", Packed(Encoding.UTF8.GetBytes(text)));
}
