using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Samples;

/// <summary>samples/canoe-live shows what its README shows.</summary>
[Trait("group", "all")]
public sealed class CanoeLiveTests
{
    [Fact]
    public async Task Without_a_label_a_press_recognises_a_fault_that_only_another_has_had()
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
        var story = output[..output.IndexOf("answers: bearing", StringComparison.Ordinal)];
        Assert.Contains("line-2: asks for bearing, leak", story, StringComparison.Ordinal);
        Assert.Contains("line-1: sends line-2", story, StringComparison.Ordinal);
        Assert.Contains("line-2: uses what line-1 knows of bearing", story, StringComparison.Ordinal);
        Assert.Contains("ALARM (warning) press-2: looks like bearing, known from line-1: vibration up", story, StringComparison.Ordinal);
        Assert.Contains("ALARM (major) press-2: bearing for ", output, StringComparison.Ordinal);
        Assert.DoesNotContain(") press-3", output, StringComparison.Ordinal);
    }
}
