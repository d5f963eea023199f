namespace FlameEdge.Cli.Tests.Run;

/// <summary>Which files a command line of <c>run</c> names.</summary>
public sealed class FileSearchTests : IDisposable
{
    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [Trait("group", "all")]
    [InlineData("north", "a-csv b-csv-gz c-tsv d-txt")]
    [InlineData("north/?.csv*", "a-csv b-csv-gz")]
    [InlineData("*th/a.csv", "north-a south-a")]
    public async Task Folders_and_patterns_name_files(string path, string devices)
    {
        foreach (var name in (string[])["north/a.csv", "north/b.CSV.GZ", "north/c.tsv", "north/d.txt", "north/.e.csv", "south/a.csv"])
        {
            _files.Press(name);
        }

        await _files.LearnAsync(_files[path], "--label", "state");

        Assert.Equal(devices.Split(' '), _files.Devices);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task What_a_pattern_catches_by_accident_is_left_out_and_named()
    {
        var press = _files.Press("in/a.csv");
        await _files.LearnAsync(press, "--label", "state");
        var predicted = await Outcome.OfAsync("model", "predict", Path.Combine(_files.Out, "predictor.onnx"), press);
        _files.Write("in/predicted.csv", predicted.Output);
        _files.Write("in/empty.csv", string.Empty);
        _files.Write("in/header.csv", "heat,noise,state\n");
        _files.Write("in/new.csv", "heat,noise\n1,2\n");
        File.Copy(press, _files["in/a (copy).csv"]);
        File.Copy(_files.Job, _files["in/job.yaml"]);

        var run = await _files.LearnAsync(_files["in/*"], press, "--label", "state");

        Assert.Equal(["a"], _files.Devices);
        Assert.All(["predicted.csv", "empty.csv", "header.csv", "new.csv", "a (copy).csv", "job.yaml"], name =>
            Assert.Contains($"left out {_files[$"in/{name}"]}", run.Error, StringComparison.Ordinal)
        );
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task A_job_file_may_have_the_extension_of_a_data_file()
    {
        await _files.LearnAsync(_files.Press("a.csv"), "--label", "state");
        File.Copy(_files.Job, _files["job.txt"]);

        var run = await Outcome.OfAsync("run", _files["job.txt"], "--out", _files["again"]);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
    }

    [Theory]
    [InlineData(ExitCode.BadJob, "is a job, which names its label itself", "job.yaml", "--label", "state")]
    [InlineData(ExitCode.BadJob, "--window needs CSV files and --label", "job.yaml", "--window", "64")]
    [InlineData(ExitCode.BadJob, "'seed=2' follows the job", "job.yaml", "--set", "rounds.count=1", "seed=2")]
    [InlineData(ExitCode.BadJob, "there is no option '-x'", "job.yaml", "-x")]
    [InlineData(ExitCode.BadJob, "there is no option '--lable' (did you mean '--label'?)", "a.csv", "--lable", "state")]
    [InlineData(ExitCode.BadJob, "is the label", "a.csv", "--label", "state", "--ignore", "state")]
    [InlineData(ExitCode.BadData, "no file matches this pattern", "press-*.csv", "--label", "state")]
    [InlineData(ExitCode.BadData, "the file does not exist", "b.csv", "--label", "state")]
    [InlineData(ExitCode.BadData, "put that name in quotes", "a.csv", "--label", "Machine", "failure")]
    public async Task A_command_line_that_cannot_work_is_refused(int code, string reason, string path, params string[] more)
    {
        _files.Press("a.csv");
        _files.Write("job.yaml", "job: a\n");

        (await _files.RunAsync([_files[path], .. more])).IsRefusal(code, reason);

        Assert.False(Directory.Exists(_files.Out));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_file_without_column_names_is_read_as_the_refusal_advises()
    {
        // The first row may also be the names that pandas gives to columns.
        var file = _files.Table("a.csv", "0,1", row => $"{row % 2 * 9}.5,{row % 2}");

        var refused = await _files.RunAsync(file, "--label", "column2");
        await _files.LearnAsync(file, "--label", "column2", "--set", "datasets.files.csv={ header: none }");

        refused.IsRefusal(ExitCode.BadData, "--set \"datasets.files.csv={ header: ");
        Assert.Equal(["column1"], _files.Features);
    }
}
