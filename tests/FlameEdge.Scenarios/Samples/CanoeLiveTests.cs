using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Samples;

/// <summary>samples/canoe-live shows what its README shows.</summary>
[Trait("group", "all")]
public sealed class CanoeLiveTests
{
    [Fact]
    public async Task After_one_answer_a_press_recognises_a_fault_that_only_another_has_had()
    {
        using var folder = new TemporaryFolder();
        foreach (var part in new[] { "samples", "firmware-profiles" })
        {
            Directory.CreateSymbolicLink(folder[part], Command.Repository(part));
        }

        // It reads and writes below the folder that it is started in.
        var program = Path.Combine(AppContext.BaseDirectory, "canoe-live.dll");
        await using var sample = RunningProgram.Start("/bin/sh", ["-c", $"cd '{folder.Path}' && exec dotnet '{program}'"]);
        await sample.SaidAsync("The bearing of press-2 wears");
        var (code, output, error) = await sample.EndAsync();

        Assert.True(code == ExitCode.Ok, $"{code}: {error}{output}");
        var story = output[output.IndexOf("answers: bearing", StringComparison.Ordinal)..];
        Assert.Contains("press-2 asks for bearing", story, StringComparison.Ordinal);
        Assert.Contains("press-1 sends press-2", story, StringComparison.Ordinal);
        Assert.Contains("press-2 uses what press-1 knows of bearing", story, StringComparison.Ordinal);
        Assert.Contains("ALARM press-2: bearing for ", story, StringComparison.Ordinal);
    }
}
