using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary><c>./test release</c> in a repository whose checks end as the test says.</summary>
[Trait("group", "all")]
public sealed class ReleaseScriptTests : IAsyncLifetime
{
    private const string Table = """
        #!/bin/bash
        [ "$1" != --rows ] || exec printf '%s\n' 'docs table release' 'speed table measurement' \
          'halls table release' 'live-pumps table release' 'fuzz table weekly'
        echo "$1" >>artifacts/started
        [ "$1" != halls ] || eval "$SECOND"
        """;

    private const string Release = "tests/long/release.sh";
    private const string Commit = "git add . && git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false commit -m a";

    private readonly TemporaryFolder _folder = new();

    private string[] Started => File.ReadAllLines(_folder["artifacts/started"]);

    private IEnumerable<string> Results =>
        File.ReadLines(_folder["docs/reports/checks.md"])
            .Where(static row => row.StartsWith("| `", StringComparison.Ordinal))
            .Select(static row => row.Split('|')[4].Trim());

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(_folder["tests/long"]);
        Directory.CreateDirectory(_folder["docs/reports"]);
        Directory.CreateDirectory(_folder["src/FlameEdge.Mqtt"]);
        Directory.CreateDirectory(_folder["src/FlameEdge.Base"]);
        foreach (var script in new[] { Release, "tests/long/paths.sh", "tests/long/builds.sh" })
        {
            File.Copy(Path.Combine(SharedData.RepositoryRoot, script), _folder[script]);
        }

        await File.WriteAllTextAsync(_folder["src/FlameEdge.Mqtt/Old.cs"], "old");
        await File.WriteAllTextAsync(_folder["tests/long/table.sh"], Table);
        await File.WriteAllTextAsync(_folder[".gitignore"], "artifacts\n");
        Assert.Equal(0, await RunAsync($"chmod +x tests/long/* && git init && {Commit}"));
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("exit 1", 1, "failed", "passed", "docs halls live-pumps halls")]
    [InlineData("exit 77", 0, "skipped", "passed", "docs halls live-pumps halls")]
    [InlineData("kill $RELEASE; exec sleep 100", 130, "not run", "not run", "docs halls halls live-pumps")]
    public async Task It_goes_on_with_the_checks_that_have_not_passed(string trouble, int code, string second, string third, string started)
    {
        Assert.Equal(code, await RunAsync($"RELEASE=$$ SECOND='{trouble}' exec tests/long/release.sh"));
        Assert.Equal(["passed", second, third, "not run"], Results);

        Assert.Equal(0, await RunAsync("tests/long/release.sh"));

        Assert.Equal(["passed", "passed", "passed", "not run"], Results);
        Assert.Equal(started.Split(' '), Started);
    }

    [Theory]
    [InlineData(Commit, "")]
    [InlineData($"touch docs/new.md src/FlameEdge.Mqtt/README.md && {Commit}", "docs")]
    [InlineData($"echo new >>src/FlameEdge.Mqtt/Old.cs && {Commit}", "docs halls")]
    [InlineData("rm src/FlameEdge.Mqtt/Old.cs", "docs halls")]
    [InlineData("touch src/FlameEdge.Base/New.cs", "docs halls live-pumps")]
    [InlineData("touch Directory.Packages.props", "docs halls live-pumps")]
    [InlineData("echo >>tests/long/table.sh", "docs halls live-pumps")]
    public async Task A_result_holds_until_its_own_code_changes(string change, string again)
    {
        var outdated = again.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(0, await RunAsync($"touch src/Uncommitted.cs && {Release} && {change} && {Release} --status"));
        Assert.Equal(outdated.Length, Results.Count(static result => result == "passed, outdated"));

        Assert.Equal(0, await RunAsync(Release));

        Assert.Equal(outdated, Started[3..]);
    }

    [Fact]
    public async Task The_weekly_run_has_both_lists()
    {
        Assert.Equal(0, await RunAsync($"{Release} --weekly && {Release} --list >artifacts/listed"));

        Assert.Equal(["docs", "halls", "live-pumps", "fuzz"], Started);
        Assert.Equal(Started, await File.ReadAllLinesAsync(_folder["artifacts/listed"]));
    }

    [Fact]
    public async Task A_shared_build_is_made_again_only_for_another_key_or_after_a_failure()
    {
        const string Steps = """
            . tests/long/builds.sh
            make() { echo "$1" >>artifacts/started; [ "$1" != broken ]; }
            keep agent 1 make first
            keep agent 1 make needless
            (keep agent 2 make broken)
            keep agent 2 make mended
            """;

        Assert.Equal(0, await RunAsync(Steps));

        Assert.Equal(["first", "broken", "mended"], Started);
    }

    private async Task<int> RunAsync(string commands)
    {
        await using var shell = RunningProgram.Start("bash", ["-c", $"cd \"$0\" && {commands}", _folder.Path]);
        return (await shell.EndAsync()).Code;
    }
}
