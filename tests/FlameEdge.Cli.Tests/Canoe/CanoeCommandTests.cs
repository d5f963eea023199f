using System.Text.Json.Nodes;
using FlameEdge.Cli.Tests.Signals;
using FlameEdge.Mqtt;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing.Samples;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>What <c>run --canoe</c> makes of the files that users bring. Sites are numbered in the order of their paths.</summary>
[Trait("group", "all")]
public sealed class CanoeCommandTests : IDisposable
{
    private readonly CanoeRuns _runs = new();

    public void Dispose() => _runs.Dispose();

    [Fact]
    public async Task Each_site_borrows_the_fault_that_it_never_had_and_the_table_shows_it()
    {
        var run = await _runs.RunAsync([.. _runs.PressAndLathe(), "--label", "state"]);

        Assert.Equal(["leak from site_1"], _runs.LoansOf(0));
        Assert.Contains("worn from site_0", _runs.LoansOf(1));
        Assert.Matches(@"lathe +leak \* +press +\d{3} +[01]\.\d+ +32 +\S+site_0.predictor.onnx", run.Output);
        Assert.Matches(@"press +worn \* +lathe +\d{3} +[01]\.\d+ +32 +\S+site_1.predictor.onnx", run.Output);
        Assert.Contains("rows that it held out and did not learn", run.Output, StringComparison.Ordinal);
        Assert.Equal(("leak", "worn"), (await _runs.UsualAnswerAsync(0, "leak"), await _runs.UsualAnswerAsync(1, "worn")));
        var model = await File.ReadAllBytesAsync(_runs.ModelOf(1), TestContext.Current.CancellationToken);
        using var monitor = LiveClassifier.OpenerWith([])(model, "press", ["noise", "heat", "flow"], ["ok"]);
        Assert.Equal(("worn", "ok"), (monitor.Classify([8, 0, 0])?.Class, monitor.Classify([0, 8, 0])?.Class));
    }

    [Fact]
    public async Task The_run_resumes_and_its_saved_job_runs_again()
    {
        string[] command = [.. _runs.PressAndLathe(), "--label", "state"];
        await _runs.RunAsync(command);

        var resumed = await _runs.RunAsync([.. command, "--resume"]);
        var other = await _runs.TryAsync([.. command, "--resume", "--ignore", "heat"]);
        var byFile = await Outcome.OfAsync("run", _runs.Files.Job, "--out", _runs.Files.Out, "--resume", "--simulate");
        var again = await Outcome.OfAsync("run", _runs.Files.Job, "--out", _runs.Files["again"]);

        other.IsRefusal(ExitCode.BadJob, "belongs to another job");
        Assert.All([resumed, byFile, again], static run => Assert.Matches(@"press +worn \* +lathe", run.Output + run.Error));
    }

    [Fact]
    public async Task A_single_label_in_the_last_row_is_learned()
    {
        var press = _runs.Machine("press.csv", ("ok", 100), ("worn", 1));

        var run = await _runs.RunAsync(press, "--label", "state");

        Assert.Contains("only one site", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("cannot recognise", run.Output, StringComparison.Ordinal);
        Assert.Matches(@"press +nothing", run.Output);
        Assert.Contains("may be chance", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_with_one_label_borrows_its_class_from_a_helper_with_few_rows()
    {
        var press = _runs.Machine("press.csv", ("ok", 100), ("worn", 1));
        var lathe = _runs.Machine("lathe.csv", ("worn", 25), ("ok", 100), ("leak", 5));

        var run = await _runs.RunAsync(press, lathe, "--label", "state");

        Assert.Contains("worn from site_0", _runs.LoansOf(1));
        Assert.Equal("worn", await _runs.UsualAnswerAsync(1, "worn"));
        Assert.Contains("Help for leak will be weak or missing", run.Output, StringComparison.Ordinal);
        Assert.Contains("press cannot recognise leak", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sites_with_the_same_classes_borrow_nothing()
    {
        string Table(string name, int rows) =>
            _runs.Files.Table(name, "heat,state", static row => $"{row % 2 * 900}.{row},{(row % 2 == 0 ? "ok" : "hot")}", rows);

        var run = await _runs.RunAsync(Table("a.csv", 1200), Table("b.csv", 1220), "--label", "state");

        Assert.Contains("none needs help", run.Output, StringComparison.Ordinal);
        Assert.Contains("equal to rows that it has learned", run.Output, StringComparison.Ordinal);
        Assert.Empty(_runs.LoansOf(0).Concat(_runs.LoansOf(1)));
    }

    [Fact]
    public async Task A_new_site_with_a_few_usual_rows_borrows_the_fault()
    {
        var lathe = _runs.Machine("lathe.csv", ("ok", 100), ("worn", 60));

        var run = await _runs.RunAsync(lathe, _runs.Machine("press.csv", ("ok", 15)), "--label", "state");

        Assert.Contains("batches of 12", run.Output, StringComparison.Ordinal);
        Assert.Contains("their score says little: press", run.Output, StringComparison.Ordinal);
        Assert.Equal("worn", await _runs.UsualAnswerAsync(1, "worn"));
    }

    [Fact]
    public async Task Each_of_several_folders_is_one_site()
    {
        _runs.Machine("lathe/1.csv", ("ok", 100));
        _runs.Machine("lathe/2.csv", ("worn", 60));
        _runs.Machine("press/1.csv", ("ok", 100), ("leak", 60));

        var run = await _runs.RunAsync(_runs.Files["lathe"], _runs.Files["press"], "--label", "state", "--ignore", "heat");
        var again = await Outcome.OfAsync("run", _runs.Files.Job, "--out", _runs.Files["again"], "--simulate");

        Assert.All([run, again], static one => Assert.Matches(@"press +worn \* +lathe", one.Output));
        Assert.False(File.Exists(_runs.ModelOf(2)));
        Assert.Equal("worn", await _runs.UsualAnswerAsync(1, "worn"));
    }

    [Theory]
    [InlineData(0, 1, 2)]
    [InlineData(-1, 10, 30)]
    public async Task Classes_may_be_numbers(int usual, int first, int second)
    {
        string Table(string name, int fault) =>
            _runs.Files.Table(
                name,
                "a,b,code",
                row => $"{row % 7}.5,{(row % 2 * (fault == first ? 50 : -50)) + (row / 100.0):F0}.{row},{(row % 2 == 0 ? usual : fault)}",
                160
            );

        await _runs.RunAsync(Table("a.csv", first), Table("b.csv", second), "--label", "code", "--predict", "class");

        Assert.Equal([$"{second} from site_1"], _runs.LoansOf(0));
    }

    [Fact]
    public async Task Json_has_an_entry_for_each_site()
    {
        var run = await _runs.RunAsync([.. _runs.PressAndLathe(), "--label", "state", "--format", "json"]);

        var press = JsonNode.Parse(run.Output)![1]!;
        Assert.Equal(("press", _runs.ModelOf(1), "heldOut"), ($"{press["dataset"]}", $"{press["model"]}", $"{press["score"]!["on"]}"));
        Assert.Equal("site_0", $"{press["borrowed"]![0]!["from"]}");
    }

    [Theory]
    [InlineData("--simulate")]
    [InlineData("--port 0")]
    [InlineData("--port 0 --worker site_0 --worker site_1 --worker directory_0")]
    [InlineData("--port 0 --set backend=tcp --peer-listen 127.0.0.1 --peer-announce 127.0.0.1")]
    [InlineData("--runtime onnx --set training.runtime=onnx")]
    [InlineData("--window 2 --set datasets.files.window.step=1")]
    [InlineData("--set model.hidden=[16,8] --set canoe.preset=sensors --set rounds.patience=5m")]
    public async Task Sites_borrow_with_these_options(string options)
    {
        await _runs.RunAsync([.. _runs.PressAndLathe(), "--label", "state", .. options.Split(' ')]);

        Assert.Contains("worn from site_0", _runs.LoansOf(1));
    }

    [Fact]
    public async Task Sites_borrow_over_a_given_broker()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = 0 }, NullLogger<EmbeddedBroker>.Instance);

        await _runs.RunAsync([.. _runs.PressAndLathe(), "--label", "state", "--broker", $"{broker.Uri}"]);

        Assert.Contains("worn from site_0", _runs.LoansOf(1));
    }

    [Theory]
    [InlineData("")]
    [InlineData("--mean 3,1,1 --deviation 4,3,3")]
    public async Task Sites_continue_a_model_that_knows_more_classes_than_their_files(string options)
    {
        var first = await LearnAllStatesAsync();
        string[] files = [_runs.Machine("lathe.csv", ("ok", 100), ("worn", 60)), _runs.Machine("press.csv", ("ok", 100))];

        await _runs.RunAsync([
            .. files,
            "--label",
            "state",
            "--model",
            first,
            .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);

        Assert.Contains("classes: [leak, ok, worn]", _runs.SavedJob, StringComparison.Ordinal);
        Assert.Contains("worn from site_0", _runs.LoansOf(1));
    }

    [Fact]
    public async Task A_model_of_other_classes_gets_a_new_last_layer()
    {
        var first = await LearnAllStatesAsync();
        string[] files = [_runs.Machine("lathe.csv", ("ok", 100), ("cold", 60)), _runs.Machine("press.csv", ("ok", 100))];

        await _runs.RunAsync([.. files, "--label", "state", "--model", first]);

        Assert.Contains("lastLayer: scaled", _runs.SavedJob, StringComparison.Ordinal);
        Assert.Contains("cold from site_0", _runs.LoansOf(1));
    }

    [Fact]
    public async Task A_model_without_a_hidden_layer_is_named_as_the_reason_for_missing_help()
    {
        var first = await LearnAllStatesAsync("model.kind=softmax");

        var run = await _runs.RunAsync([.. _runs.PressAndLathe(), "--label", "state", "--model", first]);

        Assert.Matches("its model lacks worn: .* without a hidden layer", run.Output + run.Error);
        Assert.DoesNotContain("A helper needs", run.Output + run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_borrows_dozens_of_classes_that_are_sorted_in_their_file()
    {
        string Table(string name, int classes) =>
            _runs.Files.Table(
                name,
                "a,b,kind",
                static row => $"{row / 50 % 6 * 10}.{row % 50},{row / 300 * 10}.{row * 7 % 50},c{row / 50}",
                classes * 50
            );

        var run = await _runs.RunAsync(Table("all.csv", 36), Table("few.csv", 2), "--label", "kind");

        Assert.True(_runs.LoansOf(1).Count() >= 24, run.Output);
        Assert.Matches(@"and \d+ more \* +all", run.Output);
    }

    [Fact]
    public async Task Each_npz_file_is_a_site()
    {
        using var made = new MadeSites();
        string Arrays(string name, int classes)
        {
            double[] labels = [.. Enumerable.Range(0, 120).Select(row => (double)(row % classes))];
            var x = labels
                .SelectMany(label => made.Stripes(isWorn: label > 0))
                .SelectMany(static line => line, static (_, level) => (double)level);
            return made.Write(name, NpzBytes.Of(("x", NpzBytes.Array("|u1", [120, 8, 8], x)), ("y", NpzBytes.Array("<i8", [120], labels))));
        }

        await _runs.RunAsync(Arrays("a.npz", 2), Arrays("b.npz", 1));

        Assert.Contains("1 from site_0", _runs.LoansOf(1));
    }

    [Fact]
    public async Task Each_machine_of_an_export_is_a_site()
    {
        var lines =
            from machine in "ab"
            from minute in Enumerable.Range(0, 120)
            let isHot = machine == 'a' && minute % 2 == 1
            from value in (string[])[$"oil,{(isHot ? 70 : 40)}.{minute}", $"state,{(isHot ? "hot" : "ok")}"]
            select $"02/03/2026 {minute / 60:00}:{minute % 60:00},{machine},{value}";
        var export = _runs.Files.Write("plant.csv", $"time,machine,tag,value\n{string.Join('\n', lines)}");

        await _runs.RunAsync(export, "--label", "state", "--time-format", "dd/MM/yyyy HH:mm");

        Assert.Equal(["hot from site_0"], _runs.LoansOf(1));
    }

    [Theory]
    [InlineData("png", "")]
    [InlineData("png", "--set model.kind=cnn")]
    [InlineData("wav", "--window 64")]
    [InlineData("wav", "--window 64 --set model.kind=cnn")]
    public async Task A_folder_of_pictures_or_sound_borrows_the_class_that_it_lacks(string ending, string options)
    {
        using var made = new MadeSites();
        var lathe = ending == "png" ? made.Pictures("lathe", 120) : made.Recordings("lathe", 120, 64);
        foreach (var number in Enumerable.Range(0, 40))
        {
            var content =
                ending == "png" ? PictureBytes.Grey(made.Stripes(isWorn: false)) : new WavBytes().Of(made.Tone(isWorn: false, 64));
            made.Write($"press/ok/{number}.{ending}", content);
        }

        await _runs.RunAsync([lathe, made["press"], .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        var predicted = await Outcome.OfAsync("model", "predict", _runs.ModelOf(1), lathe);

        Assert.Contains("worn from site_0", _runs.LoansOf(1));
        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
    }

    private Task<string> LearnAllStatesAsync() => LearnAllStatesAsync("model.kind=mlp", "model.hidden=[16,8]");

    private async Task<string> LearnAllStatesAsync(params string[] model)
    {
        var all = _runs.Machine("all.csv", ("ok", 40), ("leak", 40), ("worn", 40));
        string[] settings = [.. model.SelectMany(static one => new[] { "--set", one }), "--set", "rounds.count=1"];
        await Outcome.OfAsync(["run", all, "--label", "state", .. settings, "--out", _runs.Files["first"]]);
        return _runs.Files["first/model.onnx"];
    }
}
