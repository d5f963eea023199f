using System.Text.Json;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Samples;

/// <summary>samples/live-pump shows what its README shows.</summary>
[Trait("group", "all")]
public sealed class LivePumpTests
{
    [Fact]
    public async Task Pumps_that_wear_fall_silent_or_behave_unusually_raise_alarms()
    {
        using var folder = new TemporaryFolder();
        foreach (var part in new[] { "samples", "firmware-profiles" })
        {
            Directory.CreateSymbolicLink(folder[part], Command.Repository(part));
        }

        // It reads and writes below the folder that it is started in.
        var program = Path.Combine(AppContext.BaseDirectory, "live-pump.dll");
        await using var sample = RunningProgram.Start("/bin/sh", ["-c", $"cd '{folder.Path}' && exec dotnet '{program}' --format json"]);

        // A busy machine looks later, and the text then tells a longer time.
        Assert.Equal("warning", Severity(await sample.SaidAsync("pump-1: unusual for "), "vibration.x"));
        Assert.Equal("major", Severity(await sample.SaidAsync("pump-2: bearing for ")));
        Assert.Equal("major", Severity(await sample.SaidAsync("pump-3: silent for ")));
        sample.Signal("INT");
        Assert.Equal(ExitCode.Ok, (await sample.EndAsync()).Code);
    }

    private static string? Severity(string line, string cause = "")
    {
        Assert.Contains(cause, line, StringComparison.Ordinal);
        using var device = JsonDocument.Parse(line);
        return device.RootElement.GetProperty("alarm").GetProperty("severity").GetString();
    }
}
