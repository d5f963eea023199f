using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Samples;

/// <summary>A user's own program with a robust rule of its own: alone, and beside the plain tool.</summary>
[Trait("group", "all")]
public sealed class MyOwnRuleTests : IDisposable
{
    private static readonly string s_job = Path.Combine(SharedData.RepositoryRoot, "samples", "my-own-rule", "job.yaml");
    private static readonly string s_program = Path.Combine(AppContext.BaseDirectory, "my-own-rule.dll");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Its_aggregator_works_with_trainers_of_the_plain_tool()
    {
        string[] job = ["run", s_job, "--set", LongRounds.Setting, "--set", "rounds.count=3", "--set", "rounds.quorum=all"];
        await using var alone = RunningProgram.Start(s_program, [.. job, "--out", _folder["alone"]]);
        await using var other = RunningProgram.Start(s_program, [.. job, "--out", _folder["other"], "--set", "robust.trim=0"]);
        Assert.Equal((ExitCode.Ok, ExitCode.Ok), ((await alone.EndAsync()).Code, (await other.EndAsync()).Code));

        await using var top = RunningProgram.Start(s_program, [.. job, "--out", _folder["top"], "--worker", "aggregator_0", "--port", "0"]);
        var broker = (await top.SaidAsync("broker mqtt://")).Split(' ')[1];
        var trainers = await Outcome.OfAsync([
            .. job,
            "--out",
            _folder["trainers"],
            "--broker",
            broker,
            .. Enumerable.Range(0, 8).SelectMany(index => new[] { "--worker", $"trainer_{index}" }),
        ]);

        Assert.Equal((ExitCode.Ok, ""), (trainers.Code, trainers.Error));
        Assert.Equal(ExitCode.Ok, (await top.EndAsync()).Code);
        Assert.Equal(Result("alone").Model, Result("top").Model);
        Assert.NotEqual(Result("alone").Model, Result("other").Model); // The setting reaches the rule.
    }

    [Fact]
    public async Task A_wrong_setting_is_named_with_its_line()
    {
        await using var wrong = RunningProgram.Start(s_program, ["job", "validate", s_job, "--set", "robust.trim=few"]);
        var (code, _, error) = await wrong.EndAsync();
        Assert.Equal(ExitCode.BadJob, code);
        Assert.Contains("trim is 'few', but must be a whole number from 0 to 1000", error, StringComparison.Ordinal);

        await using var odd = RunningProgram.Start(s_program, ["job", "validate", s_job, "--set", "robust.tirm=1"]);
        Assert.Contains("unknown key 'tirm'", (await odd.EndAsync()).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_plain_tool_names_the_rule_it_lacks()
    {
        (await Outcome.OfAsync("job", "validate", s_job)).IsRefusal(ExitCode.BadJob, "'mid-range'");
        (await Outcome.OfAsync("run", s_job, "--out", _folder["none"], "--worker", "aggregator_0")).IsRefusal(
            ExitCode.BadJob,
            "role 'aggregator' needs the robust rule 'mid-range', which this program does not have"
        );
        Assert.Equal(ExitCode.Ok, (await Outcome.OfAsync("job", "json", s_job)).Code);
        await using var own = RunningProgram.Start(s_program, ["job", "validate", s_job]);
        Assert.Equal(ExitCode.Ok, (await own.EndAsync()).Code);
    }

    private JobResult Result(string name) => JobResult.Read(_folder[name, "result.json"]);
}
