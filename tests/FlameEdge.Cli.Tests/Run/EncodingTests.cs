using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Tables in a code page, from the command line and from C#.</summary>
public sealed class EncodingTests : IDisposable
{
    private const string Listed = "b.csv=windows-1252,south/a.csv=windows-1252";

    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    [Trait("group", "all")]
    public async Task A_Cyrillic_table_is_learned_and_predicted_with_its_letters()
    {
        var rows = Enumerable.Range(0, 60).Select(row => $"{(row % 2 * 40) + (row % 7)};{(row % 2 == 0 ? "норма" : "износ")}\n");
        var table = Cyrillic("press.csv", $"нагрев;состояние\n{string.Concat(rows)}");
        var fresh = Cyrillic("new.csv", "нагрев;смена\n2;день\n44;ночь\n");
        var predictor = Path.Combine(_files.Out, "predictor.onnx");

        var run = await _files.LearnAsync(table, "--label", "состояние", "--encoding", "windows-1251");
        var predicted = await Outcome.OfAsync("model", "predict", predictor, fresh, "--encoding", "1251");
        var refused = await Outcome.OfAsync("model", "predict", predictor, fresh);
        using var model = FlameEdgeModel.Open(predictor);
        var cancellation = TestContext.Current.CancellationToken;
        var found = await model.PredictAsync(fresh, "windows-1251", cancellation).ToListAsync(cancellation);

        Assert.Contains("NEW.csv --encoding windows-1251", run.Output, StringComparison.Ordinal);
        Assert.Matches("2;день;норма;.*\n44;ночь;износ;", predicted.Output);
        Assert.Contains("new.csv: the text is not UTF-8", refused.Error, StringComparison.Ordinal);
        Assert.Equal(["норма", "износ"], found.Select(row => row.Class));
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task One_table_in_a_code_page_stops_the_run_with_the_remedy()
    {
        var run = await _files.RunAsync(_files.Press("a.csv"), Cyrillic("b.csv", "heat,noise,state\n1,2,норма\n"), "--label", "state");

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Matches("b.csv: the text is not UTF-8.*CSV UTF-8.*--encoding b.csv=windows-1252 ", run.Error);
    }

    [Theory]
    [InlineData("run", "--label", "state")]
    [InlineData("job", "validate", "--label", "state")]
    [InlineData("watch", "--file")]
    public async Task The_refusal_lists_each_table_that_needs_a_code_page(params string[] command)
    {
        var run = await Outcome.OfAsync([.. command, .. MixedTables(), .. command[0] == "job" ? [] : new[] { "--out", _files.Out }]);

        Assert.Contains($"--encoding {Listed} (", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("job", "validate")]
    public async Task The_refusal_of_a_job_file_lists_the_tables_of_all_datasets_once(params string[] command)
    {
        string[] output = command is ["run"] ? ["--out", _files.Out] : [];
        var run = await Outcome.OfAsync([.. command, JobOf(MixedTables()), .. output]);

        Assert.Equal([$"--encoding {Listed}"], run.Error.Split(" (").SelectMany(static part => part.Split("code page: ").Skip(1)));
    }

    [Fact]
    public async Task The_option_adds_to_the_files_that_a_dataset_names()
    {
        var job = JobOf(MixedTables(), ", csv: { encoding: 'b.csv=1252' }");

        var check = await Outcome.OfAsync("job", "validate", job, "--encoding", "south/*=1252");

        Assert.True(check.Code == ExitCode.Ok, check.Error);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Tables_of_two_encodings_give_one_class_for_one_word()
    {
        var tables = MixedTables();
        var cancellation = TestContext.Current.CancellationToken;

        var run = await _files.LearnAsync([.. tables, "--label", "state", "--encoding", "b.csv=1252", "--encoding=south/a.csv=1252"]);
        var refused = await Assert.ThrowsAsync<DatasetException>(() =>
            FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(tables, "state", rounds: 1), cancellationToken: cancellation)
        );
        using var result = await FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(tables, "state", 1, Listed), cancellationToken: cancellation);

        Assert.Equal(["ok", "überhitzt"], _files.Classes.Order(StringComparer.Ordinal));
        Assert.DoesNotContain("--encoding", run.Output, StringComparison.Ordinal);
        Assert.Contains(Listed, refused.Message, StringComparison.Ordinal);
        Assert.Equal(["ok", "überhitzt"], result.Model.Classes.Order(StringComparer.Ordinal));
        await _files.AssertJobRepeatsAsync();
    }

    [Fact]
    public async Task An_unknown_encoding_is_refused()
    {
        var run = await _files.RunAsync(_files.Press("a.csv"), "--label", "state", "--encoding", "ansi");

        Assert.Contains("--encoding ansi: there is no such encoding", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_encoding_for_data_on_board_is_refused_with_the_place_for_it()
    {
        var job = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines", "fleet.yaml");

        var check = await Outcome.OfAsync("job", "validate", job, "--encoding", "windows-1252");

        Assert.NotEqual(ExitCode.Ok, check.Code);
        Assert.Contains("add csv: { encoding: windows-1252 } to it in their configuration", check.Error, StringComparison.Ordinal);
    }

    // Only the table in the north is UTF-8, and it has the name of another one.
    private string[] MixedTables()
    {
        string[] names = ["b.csv", "north/a.csv", "south/a.csv"];
        foreach (var (at, name) in names.Index())
        {
            var path = _files.Table(name, "time,heat,state", row =>
                $"2026-03-02 08:{row:00}:00,{(row % 2 * 40) + (row % 7) + at},{(row % 2 == 0 ? "ok" : "überhitzt")}"
            );
            File.WriteAllBytes(path, (at == 1 ? Encoding.UTF8 : Encoding.Latin1).GetBytes(File.ReadAllText(path)));
        }

        return Array.ConvertAll(names, name => _files[name]);
    }

    private string JobOf(string[] tables, string more = "") =>
        _files.Write(
            "job.yaml",
            $$"""
            job: mixed
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{{string.Join(
                ", ",
                tables.Select((path, at) => $"{{ name: d{at}, path: '{path}', label: state, ignore: [time]{more} }}")
            )}}]
            model: { kind: softmax }
            rounds: { count: 1 }
            """
        );

    private string Cyrillic(string name, string text)
    {
        File.WriteAllBytes(_files[name], CodePagesEncodingProvider.Instance.GetEncoding(1251)!.GetBytes(text));
        return _files[name];
    }
}
