using System.Globalization;
using System.Net.NetworkInformation;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Samples;

/// <summary>The script of samples/uneven-lines runs a pair of jobs over its relays, and compares them.</summary>
[Trait("group", "all")]
public sealed class UnevenLinesTests
{
    private const int Rounds = 3;
    private const int GatewaysOfAHall = 4;

    // 17 features, two layers of 64 and 6 classes are 5702 values of four bytes.
    private const int ModelKilobytes = 22;

    [Fact]
    public async Task A_tree_learns_as_well_as_a_flat_job_with_fewer_bytes_on_the_thin_uplink()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        using var folder = new TemporaryFolder();
        var port = FreePort.Find();

        var (code, output, error) = await RunTreeAsync(folder.Path, port);

        Assert.True(code == 0, output + error);
        var flat = JobResult.Read(Path.Combine(folder["tree"], "flat", "result.json"));
        var tree = JobResult.Read(Path.Combine(folder["tree"], "tree", "result.json"));
        Assert.Equal(flat.Rounds[^1].Accuracy!.Value, tree.Rounds[^1].Accuracy!.Value, 0.01);

        // Measured: 0.56 after the first round, 0.81 after the third.
        Assert.InRange(tree.Rounds[^1].Accuracy!.Value - tree.Rounds[0].Accuracy!.Value, 0.1, 1);

        var uplink = output
            .Split('\n')
            .Where(line => line.Contains("line of 40 kB/s", StringComparison.Ordinal))
            .Select(KilobytesUp)
            .ToList();
        Assert.Equal(2, uplink.Count);
        Assert.True(uplink[0] >= Rounds * GatewaysOfAHall * ModelKilobytes && uplink[1] < uplink[0], output);
        Assert.Contains("sent down", output, StringComparison.Ordinal);
        Assert.True(new FileInfo(Path.Combine(folder["tree"], "by-time.png")).Length > 5_000, "the plot is empty");
        Assert.DoesNotContain(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners(), listener => listener.Port == port);
    }

    private static async Task<(int Code, string Output, string Error)> RunTreeAsync(string folder, int port)
    {
        string[] arguments = ["tree", .. Command.Set($"rounds.count={Rounds}")];
        await using var script = RunningProgram.Start(Command.Repository("samples", "uneven-lines", "run.sh"), arguments, environment =>
        {
            RunningProgram.CompileQuickly(environment);
            environment["NO_BUILD"] = "1";
            environment["OUT"] = folder;
            environment["PORT"] = port.ToString(CultureInfo.InvariantCulture);

            // Without a Release build, the script finds the tool beside the tests.
            environment["PATH"] = $"{AppContext.BaseDirectory}:{environment["PATH"]}";
        });
        try
        {
            return await script.EndAsync(TestContext.Current.CancellationToken);
        }
        finally
        {
            // Disposing would kill the script before it has stopped its programs.
            if (!script.HasEnded)
            {
                script.Signal("TERM");
                await script.EndAsync();
            }
        }
    }

    // The line ends with "302 kB up".
    private static int KilobytesUp(string line) => int.Parse(line.Split(' ')[^3], CultureInfo.InvariantCulture);
}
