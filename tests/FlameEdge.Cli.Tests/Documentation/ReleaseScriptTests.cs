using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary><c>./test release</c> in a repository whose checks end as the test says.</summary>
[Trait("group", "all")]
public sealed class ReleaseScriptTests : IAsyncLifetime
{
    private const string Table = """
        #!/bin/bash
        [ $# != 0 ] || exec printf '%s\n' 'first check' 'speed measurement' 'second check' 'third check'
        echo "$1" >>artifacts/started
        [ "$1" != second ] || eval "$SECOND"
        """;

    private readonly TemporaryFolder _folder = new();

    private string[] Started => File.ReadAllLines(_folder["artifacts/started"]);

    private IEnumerable<string> Results =>
        File.ReadLines(_folder["docs/reports/checks.md"]).TakeLast(3).Select(static row => row.Split('|')[3].Trim());

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(_folder["tests/long"]);
        Directory.CreateDirectory(_folder["docs/reports"]);
        File.Copy(Path.Combine(SharedData.RepositoryRoot, "tests/long/release.sh"), _folder["tests/long/release.sh"]);
        await File.WriteAllTextAsync(_folder["tests/long/table.sh"], Table);
        await File.WriteAllTextAsync(_folder[".gitignore"], "artifacts\n");
        const string Commit = "git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false commit -m start";
        Assert.Equal(0, await RunAsync($"chmod +x tests/long/* && git init && git add . && {Commit}"));
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("exit 1", 1, "failed", "passed", "first second third second")]
    [InlineData("exit 77", 0, "skipped", "passed", "first second third second")]
    [InlineData("kill $RELEASE; exec sleep 100", 130, "not run", "not run", "first second second third")]
    public async Task It_goes_on_with_the_checks_that_have_not_passed(string trouble, int code, string second, string third, string started)
    {
        Assert.Equal(code, await RunAsync($"RELEASE=$$ SECOND='{trouble}' exec tests/long/release.sh"));
        Assert.Equal(["passed", second, third], Results);

        Assert.Equal(0, await RunAsync("tests/long/release.sh"));

        Assert.Equal(["passed", "passed", "passed"], Results);
        Assert.Equal(started.Split(' '), Started);
    }

    [Theory]
    [InlineData("true", 3)]
    [InlineData("echo bin >>.gitignore", 6)]
    [InlineData("touch New.cs", 6)]
    public async Task A_result_counts_only_for_the_same_code(string change, int started)
    {
        Assert.Equal(0, await RunAsync($"tests/long/release.sh && {change} && tests/long/release.sh"));

        Assert.Equal(started, Started.Length);
    }

    private async Task<int> RunAsync(string commands)
    {
        await using var shell = RunningProgram.Start("bash", ["-c", $"cd \"$0\" && {commands}", _folder.Path]);
        return (await shell.EndAsync()).Code;
    }
}
