using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

[Trait("group", "broker")]
public sealed class LineEndingTests
{
    [Fact]
    public async Task A_checkout_with_the_usual_settings_of_Windows_keeps_LF()
    {
        var root = SharedData.RepositoryRoot;
        Assert.SkipUnless(Path.Exists(Path.Combine(root, ".git")), "This folder is no Git repository.");
        using var folder = new TemporaryFolder();
        string[] files = ["flame-edge", "tests/long/table.sh", "src/FlameEdge.Cli/FlameEdgeHost.cs", "samples/three-machines/today.csv"];

        await using var git = RunningProgram.Start(
            "git",
            ["-C", root, "-c", "core.autocrlf=true", "checkout-index", $"--prefix={folder.Path}/", .. files]
        );

        Assert.Equal(0, (await git.EndAsync()).Code);
        Assert.All(files, file => Assert.DoesNotContain((byte)'\r', File.ReadAllBytes(folder[file])));
    }
}
