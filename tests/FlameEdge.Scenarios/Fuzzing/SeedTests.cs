using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Fuzzing;

/// <summary><c>./test long fuzz</c> stops at a seed that its parser refuses.</summary>
[Trait("group", "all")]
public sealed class SeedTests
{
    [Fact]
    public async Task Each_parser_accepts_its_seeds()
    {
        var program = BuiltProgram.Of("tests/FlameEdge.Fuzzing", "FlameEdge.Fuzzing.dll");
        await using var run = RunningProgram.Start(program, ["seeds", Command.Repository()], RunningProgram.CompileQuickly);

        var (code, output, error) = await run.EndAsync(TestContext.Current.CancellationToken);

        Assert.True(code == 0, error);
        Assert.Contains("slice of a job accepts its seeds", output, StringComparison.Ordinal);
    }
}
