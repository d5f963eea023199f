namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>What <c>run --canoe</c> refuses, before it writes anything.</summary>
public sealed class CanoeRefusalTests : IDisposable
{
    private readonly CanoeRuns _runs = new();

    public void Dispose() => _runs.Dispose();

    [Theory]
    [InlineData("--ahead 1h", "Leave out --canoe")]
    [InlineData("--predict number", "canoe.value")]
    [InlineData("--predict input", "Leave out")]
    [InlineData("--replay result.json", "Leave it out")]
    [InlineData("--telemetry agent.json", "live: true")]
    [InlineData("--trainer own=none", "--model")]
    [InlineData("--set model.kind=trees", "not of trees")]
    [InlineData("--set model.kind=softmax", "hidden layer")]
    [InlineData("--set model.depth=3", "not of trees")]
    [InlineData("--set rounds.count=0", "canoe.batches")]
    [InlineData("--set training.epochs=3", "canoe.batches")]
    [InlineData("--set training.learningRate=0.1", "canoe.learningRate")]
    [InlineData("--set training.optimizer=adam", "fixed optimizer")]
    [InlineData("--set privacy.epsilon=1", "shared model")]
    [InlineData("--set predict=number", "--predict class")]
    [InlineData("--set canoe.live=true", "job file")]
    public async Task An_option_that_cannot_work_is_refused_with_its_remedy(string option, string remedy)
    {
        var run = await _runs.TryAsync([.. _runs.PressAndLathe(), "--label", "state", .. option.Split(' ')]);

        run.IsRefusal(ExitCode.BadJob, $"--canoe does not work with {option.Split(' ')[0]}", remedy);
        Assert.False(Directory.Exists(_runs.Files.Out));
    }

    [Fact]
    public async Task A_measured_label_is_refused()
    {
        var run = await _runs.TryAsync([.. _runs.PressAndLathe(), "--label", "heat"]);

        run.IsRefusal(ExitCode.BadJob, "the measured values of 'heat'", "canoe.value");
    }

    [Fact]
    public async Task Sites_that_all_have_only_one_class_are_refused()
    {
        var run = await _runs.TryAsync(_runs.Machine("ok.csv", ("ok", 60)), _runs.Machine("worn.csv", ("worn", 60)), "--label", "state");

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains("a folder for each machine", run.LastLine, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_file_is_refused()
    {
        var run = await _runs.TryAsync(_runs.Files.Write("job.yaml", "job: mine"));

        run.IsRefusal(ExitCode.BadJob, "leave out --canoe");
    }
}
