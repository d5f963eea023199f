using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Loops;

/// <summary>Whole runs with a Python script.</summary>
[Trait("group", "all")]
public sealed class PythonLoopTests : Tool
{
    private const string Tree =
        "{ roles: [{ name: t, isDataConsumer: true, datasets: { n: [a, b], s: [c] } }, { name: hall }, { name: top }], "
        + "channels: [{ name: up, pair: [t, hall], groupBy: [n, s] }, { name: halls, pair: [hall, top] }] }";
    private const string Ring = "{ roles: [{ name: t, isDataConsumer: true }], channels: [{ name: ring, pair: [t, t] }] }";

    private static readonly string s_module = Path.Combine(SharedData.RepositoryRoot, "src", "FlameEdge", "Trainers");

    private string Out => Path.Combine(Folder, "out");

    [Theory]
    [InlineData("seed=0", PulledSites.FedAvg)]
    [InlineData($"topology={Tree}", PulledSites.FedAvg)]
    [InlineData($"topology={Ring}", PulledSites.FedAvg)]
    [InlineData("model.settings.how=half", 0.1)]
    public async Task One_script_gives_the_weights_of_FedAvg_under_each_graph(string set, double wanted)
    {
        var (exit, output, error) = await RunAsync(Run(set));

        Assert.True(exit == 0, output + error);
        Assert.Equal(wanted, PulledSites.Learned(Out), 1e-6);
        Assert.Matches(@"own: completed after 3 rounds, loss 0\.5000, weight \d\.\d{4} on \d+ rows", output);
        Assert.True(File.Exists(Path.Combine(Out, "metric-weight.png")), output);
    }

    [Fact]
    public async Task A_script_gets_a_warning_for_the_settings_that_it_never_reads()
    {
        var (exit, output, error) = await RunAsync([
            .. Run("training={ learningRate: 0.1, epochs: 2, batchSize: 8 }"),
            "--set",
            "model.settings.how=reads",
        ]);

        Assert.True(exit == 0, output + error);
        Assert.Contains("the job sets training.learningRate, which the loop has not read", output + error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_in_the_form_of_Flower_runs_from_its_own_first_weights()
    {
        var (exit, output, error) = await RunAsync(Run("model={ kind: own, trainer: mine, settings: { how: flower } }"));

        Assert.True(exit == 0, output + error);
        Assert.Equal(5.4 * 7 / 8, PulledSites.Learned(Out, "0000"), 1e-6);
        Assert.Contains("loss 0.5000, weight 4.7250 on 100 rows", output, StringComparison.Ordinal);
        Assert.EndsWith("start.safetensors\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sites_that_have_seen_different_classes_are_not_averaged()
    {
        var (exit, _, error) = await RunAsync(Run("model={ kind: own, trainer: mine, settings: { how: classes } }"));

        Assert.Equal(ExitCode.JobFailed, exit);
        Assert.Contains("the model's classes_ are", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_script_that_fails_twice_ends_the_run_with_its_last_lines()
    {
        var (exit, _, error) = await RunAsync(Run("model.settings.how=raises"));

        Assert.Equal(ExitCode.JobFailed, exit);
        Assert.Matches(
            @"^trainer_\d: the trainer 'mine' has ended with exit code 1: its last lines were .*ValueError: a secret row\n$",
            error
        );
    }

    [Fact]
    public async Task A_killed_run_takes_its_scripts_and_their_processes_with_it()
    {
        await using var run = RealProcess.Start(Run("model.settings.how=hangs"));
        var ids = (await run.SaidAsync("hanging")).Split(' ')[^2..];

        await run.KillAsync();

        await Eventually.HoldsAsync(() => ids.All(static id => new FileInfo($"/proc/{id}/exe").LinkTarget is null));
    }

    [Fact]
    public async Task The_tests_of_the_module_pass()
    {
        var tests = Path.Combine(SharedData.RepositoryRoot, "tests", "python", "test_flameedge.py");
        await using var python = RunningProgram.Start(SystemPython.Path, ["-B", tests], static variables =>
            variables["PYTHONPATH"] = s_module
        );

        var (code, _, error) = await python.EndAsync();

        Assert.True(code == 0, error);
        Assert.Matches(@"Ran [1-9]\d* tests", error);
    }

    [Fact]
    public void The_sample_has_the_module_that_the_programs_embed() =>
        Assert.Equal(
            File.ReadAllText(Path.Combine(s_module, "flameedge.py")),
            File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "samples", "own-loop", "python", "flameedge.py"))
        );

    private string[] Run(string set) =>
        [
            "run",
            PulledSites.Write(Folder),
            "--simulate",
            "--out",
            Out,
            "--trainer",
            $"mine={SystemPython.Path} '{PulledSites.Script}'",
            "--set",
            set,
        ];
}
