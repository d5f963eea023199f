using System.Text;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Tables in a code page, from the command line and from C#.</summary>
public sealed class EncodingTests : IDisposable
{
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
        Assert.Matches("b.csv: the text is not UTF-8.*CSV UTF-8.*--encoding windows-1252", run.Error);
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

    private string Cyrillic(string name, string text)
    {
        File.WriteAllBytes(_files[name], CodePagesEncodingProvider.Instance.GetEncoding(1251)!.GetBytes(text));
        return _files[name];
    }
}
