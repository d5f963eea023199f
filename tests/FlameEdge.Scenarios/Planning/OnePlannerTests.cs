using System.Text.Json;
using System.Text.RegularExpressions;
using FlameEdge.Cli.Tests;
using FlameEdge.Cli.Tests.Run;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Scenarios.Planning;

/// <summary>The same tables give the same job through <c>run</c>, <c>job validate</c>, <c>FromCsv</c> and <c>FromRows</c>.</summary>
[Trait("group", "all")]
public sealed partial class OnePlannerTests : IDisposable
{
    private static readonly string[] s_states = ["ok", "worn", "broken"];

    private readonly OwnFiles _files = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("named", "broken ok worn", "", "")]
    [InlineData("one class in each file", "ok worn", "run-8 run-9", "rests on only 2 files")]
    [InlineData("one file of each class", "broken ok worn", "", "may only recognise the files")]
    [InlineData("100 404 503", "100 404 503", "", "")]
    [InlineData("10 20 30", "10 20 30", "", "")]
    [InlineData("-1 1", "-1 1", "", "")]
    [InlineData("0 1 2", "0 1 2", "", "")]
    [InlineData("empty labels", "broken ok worn", "", "")]
    [InlineData("two spellings", "ok worn", "", "")]
    [InlineData("category", "ok worn", "", "")]
    [InlineData("leaking column", "ok worn", "", "'cost' gives the label away")]
    [InlineData("machines", "ok worn", "", "values of 'machine'")]
    [InlineData("many files", "ok worn", "run-16 run-17 run-18 run-19", "rests on only 4 files")]
    [InlineData("named", "broken ok worn", "", "", "mlp")]
    [InlineData("one file of each class", "broken ok worn", "", "may only recognise the files", "mlp")]
    [InlineData("one class in each file", "ok worn", "run-8 run-9", "rests on only 2 files", "softmax")]
    public async Task Classes_split_score_and_warnings_agree(
        string tables,
        string classes,
        string heldOut,
        string warning,
        string kind = "trees"
    )
    {
        var paths = Write(tables);
        var model = new ModelSpec { Kind = kind };
        string[] words = [.. paths, "--label", "y", "--set", $"model.kind={kind}"];

        var ofTool = await RunAsync(words);
        var ofFiles = await RunAsync(FlameEdgeJob.FromCsv(paths, "y", model));
        var ofRows = await RunAsync(FlameEdgeJob.FromRows(RowsOf(paths), "y", new() { Model = model }));
        var validated = await ValidateAsync(words);

        Assert.Equal(classes, string.Join(' ', ClassesOf(ofTool)));
        Assert.Equal(
            warning.Length > 0,
            (ofTool.Doubts ?? []).Any(doubt => warning.Length > 0 && doubt.Contains(warning, StringComparison.Ordinal))
        );
        Assert.Equal(Summary(ofTool), Summary(ofFiles));
        Assert.Equal(Summary(ofTool), Summary(ofRows));
        Assert.Equal(ClassesOf(ofTool), Texts(validated.GetProperty("classes")));
        Assert.Equal(heldOut, string.Join(' ', Texts(validated.GetProperty("evaluation")).Select(Path.GetFileNameWithoutExtension)));
        Assert.Equal(heldOut.Length > 0, DatasetsOf(ofTool).Contains("held-back-files"));
        Assert.Equal((ofTool.Doubts ?? []).TakeLast(warning.Length > 0 ? 1 : 0), Texts(validated.GetProperty("warnings")));
    }

    [Fact]
    public async Task Files_whose_values_say_nothing_get_no_perfect_score_in_any_order()
    {
        var paths = Write("one class in each file");

        var result = await RunAsync(FlameEdgeJob.FromCsv(paths.Reverse(), "y"));

        Assert.Equal(0.5, result.Rounds[^1].Accuracy);
        Assert.Equal(Enumerable.Range(0, 8).Select(static at => $"run-{at}").Prepend("held-back-files"), DatasetsOf(result));
    }

    [Fact]
    public async Task Lives_of_machines_get_the_same_split_and_age_from_code()
    {
        string[] paths =
        [
            .. Enumerable
                .Range(0, 4)
                .Select(at =>
                    _files.Table(
                        $"pump-{at}.csv",
                        "cycle,oil,y",
                        row => $"{row + 1},{(row * 50 / (60 + (10 * at))) + (row % 3)}.5,{59 + (10 * at) - row}",
                        60 + (10 * at)
                    )
                ),
        ];

        var ofTool = await RunAsync([.. paths, "--label", "y"]);
        var ofRows = await RunAsync(FlameEdgeJob.FromRows(RowsOf(paths), "y", new() { PredictsNumbers = true }));

        Assert.Equal(["cycle", "oil"], _files.Features);
        Assert.Contains("held-back-files", DatasetsOf(ofTool));
        Assert.Equal(Summary(ofTool), Summary(ofRows));
    }

    [Fact]
    public async Task A_remedy_is_written_as_code_and_ends_the_warning()
    {
        var paths = Write("leaking column");

        var ofFiles = await RunAsync(FlameEdgeJob.FromCsv(paths, "y"));
        var ofRows = await RunAsync(FlameEdgeJob.FromRows(RowsOf(paths), "y"));
        var withoutInFiles = await RunAsync(FlameEdgeJob.FromCsv(paths, "y", ignore: ["cost"]));
        var withoutInRows = await RunAsync(FlameEdgeJob.FromRows(RowsOf(paths), "y", new() { Ignore = { "cost" } }));

        Assert.EndsWith("pass ignore: [\"cost\"] to FromCsv", Assert.Single(ofFiles.Doubts ?? []), StringComparison.Ordinal);
        Assert.EndsWith("add \"cost\" to RowsJobOptions.Ignore", Assert.Single(ofRows.Doubts ?? []), StringComparison.Ordinal);
        Assert.Equal((null, null), (withoutInFiles.Doubts, withoutInRows.Doubts));
    }

    [Fact]
    public async Task FromCsv_predicts_classes_where_the_tool_finds_a_number()
    {
        string[] codes = [_files.Table("codes.csv", "x,y", static row => $"{row % 25}.5,{100 + (row % 25)}", 500)];
        string[] measured = [_files.Table("measured.csv", "x,y", static row => $"{row % 25}.5,{row}.25", 500)];

        var result = await RunAsync(FlameEdgeJob.FromCsv(codes, "y", rounds: 1));
        var refusal = await Assert.ThrowsAsync<DatasetException>(() => RunAsync(FlameEdgeJob.FromCsv(measured, "y")));

        Assert.Equal(25, ClassesOf(result).Length);
        Assert.Contains("RowsJobOptions.PredictsNumbers = true", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rows_of_one_class_are_learned_only_if_the_program_names_more()
    {
        var rows = RowsOf(Sites(1, "x,y", static (_, row) => $"{X(0, row)},ok"));

        var result = await RunAsync(FlameEdgeJob.FromRows(rows, "y", new() { Classes = { "ok", "worn" } }));

        Assert.Equal(["ok", "worn"], ClassesOf(result));
        await Assert.ThrowsAsync<DatasetException>(() => RunAsync(FlameEdgeJob.FromRows(rows, "y")));
    }

    [Theory]
    [InlineData("datasets")]
    [InlineData("workers")]
    [InlineData("secure")]
    public async Task A_program_that_counts_on_its_trainers_keeps_them_and_gets_a_warning(string change)
    {
        var job = FlameEdgeJob.FromCsv(Write("one class in each file"), "y", rounds: 2);
        var options = new FlameEdgeJobOptions { Simulate = true };
        foreach (var worker in change == "workers" ? Expansion.Expand(job).Workers : [])
        {
            options.Workers.Add(worker.Id.Value);
        }

        job = change switch
        {
            "datasets" => job with { Datasets = job.Datasets.ToDictionary() },
            "secure" => job with { SecureAggregation = new() },
            _ => job,
        };
        using var result = await FlameEdgeJob.RunAsync(job, options, cancellationToken: Token);

        Assert.Equal(11, result.Record.Workers);
        Assert.Contains(result.Doubts, static doubt => doubt.Contains("may only recognise the files", StringComparison.Ordinal));
    }

    private static string Summary(JobResult result)
    {
        var last = result.Rounds[^1];
        var doubts = (result.Doubts ?? []).Select(static doubt => Remedy().Replace(doubt, string.Empty));
        return $"{string.Join(' ', ClassesOf(result))} | {string.Join(' ', DatasetsOf(result))} | {result.Rounds.Count} rounds, "
            + $"{last.Samples} and {last.EvaluationRows} rows | {last.Accuracy} {last.Loss} {result.Model} | {string.Join(" | ", doubts)}";
    }

    private static string[] ClassesOf(JobResult result) =>
        result.Data!.Value.GetProperty("description").TryGetProperty("classes", out var classes) ? Texts(classes) : [];

    private static string[] DatasetsOf(JobResult result) =>
        [.. result.Data!.Value.GetProperty("datasets").EnumerateObject().Select(static one => one.Name).Order(StringComparer.Ordinal)];

    private static string[] Texts(JsonElement list) => [.. list.EnumerateArray().Select(static one => one.ToString())];

    private static Dictionary<string, IAsyncEnumerable<Dictionary<string, object?>>> RowsOf(string[] paths) =>
        paths.ToDictionary(
            static path => Path.GetFileNameWithoutExtension(path),
            static path =>
            {
                var lines = Array.ConvertAll(File.ReadAllLines(path), static line => line.Split(','));
                return lines
                    .Skip(1)
                    .Select(cells =>
                        lines[0].Zip(cells).ToDictionary(static one => one.First, object? (one) => one.Second, StringComparer.Ordinal)
                    )
                    .ToAsyncEnumerable();
            },
            StringComparer.Ordinal
        );

    private static async Task<JobResult> RunAsync(JobSpec job)
    {
        using var result = await FlameEdgeJob.RunAsync(job, new() { Simulate = true }, cancellationToken: Token);
        return result.Record;
    }

    private static async Task<JsonElement> ValidateAsync(string[] words)
    {
        var run = await Outcome.OfAsync(["job", "validate", .. words, "--format", "json"]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return JsonElement.Parse(run.Output);
    }

    [GeneratedRegex("(?<=when you predict, |and score it with ).*", RegexOptions.None, 10_000)]
    private static partial Regex Remedy();

    private async Task<JobResult> RunAsync(string[] words)
    {
        var run = await Outcome.OfAsync(["run", .. words, "--out", _files.Out, "--simulate"]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return JobResult.Read(Path.Combine(_files.Out, "result.json"));
    }

    private string[] Write(string tables) =>
        tables switch
        {
            "named" => Sites(2, "x,y", static (_, row) => $"{X(row % 3, row)},{s_states[row % 3]}"),
            "one class in each file" => Sites(10, "x,y", static (site, row) => $"{X(site, row)},{s_states[site % 2]}"),
            "one file of each class" => Sites(3, "x,y", static (site, row) => $"{X(site, row)},{s_states[site]}"),
            "empty labels" => Sites(2, "x,y", static (_, row) => $"{X(row % 3, row)},{(row % 10 == 0 ? "" : s_states[row % 3])}"),
            "two spellings" => Sites(2, "x,y", static (_, row) => $"{X(row % 2, row)},{(row % 6 == 0 ? "OK" : s_states[row % 2])}"),
            "category" => Sites(2, "x,material,y", static (_, row) =>
                $"{X(row % 2, row)},m{row % 3},{s_states[(row % 2) ^ (row % 3 / 2)]}"
            ),
            "leaking column" => Sites(2, "x,cost,y", static (_, row) => $"{X(row % 2, row)},{row % 2 * 500},{s_states[row % 2]}"),
            "machines" => Sites(1, "machine,x,y", static (_, row) => $"m{row % 6},{X(row % 6, row)},{s_states[row % 2]}"),
            "many files" => Sites(20, "x,y", static (site, row) => $"{X(site % 2, row)},{s_states[site % 2]}"),
            _ => Codes(tables.Split(' ')),
        };

    private static string X(int level, int row) => $"{(level * 10) + (row * 5 % 7)}.5";

    private string[] Codes(string[] codes) => Sites(2, "x,y", (_, row) => $"{X(row % codes.Length, row)},{codes[row % codes.Length]}");

    // The tool leaves out copies of a file, so each gets other digits.
    private string[] Sites(int count, string header, Func<int, int, string> row) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(site =>
                    _files.Table(
                        count > 10 ? $"run-{site:00}.csv" : $"run-{site}.csv",
                        header,
                        at => row(site, at).Replace(".5", $".5{(site + at) % 23}", StringComparison.Ordinal),
                        120
                    )
                ),
        ];
}
