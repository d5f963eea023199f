using System.Diagnostics;
using System.Globalization;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Testing.Clusters;

/// <summary>A node of a cluster, or a program that the cluster needs.</summary>
/// <param name="port">The loopback port on which it listens.</param>
/// <param name="command">Makes its command from its folder, at each start.</param>
public sealed class ClusterProcess(int port, Func<string, ProcessStartInfo> command)
    : BrokerProcess(Directory.CreateTempSubdirectory("flameedge-cluster-").FullName, port)
{
    // Three nodes of RabbitMQ start at once, and wait for each other.
    protected override TimeSpan StartTimeout => TimeSpan.FromMinutes(6);

    /// <summary>Finds a program of Debian or Homebrew. Without it, the test is skipped, or fails in CI.</summary>
    public static string Find(string name) =>
        Require(
            $"{name} is not installed (run ./test setup release)",
            $"/usr/sbin/{name}",
            $"/usr/bin/{name}",
            $"/usr/local/bin/{name}",
            $"/opt/homebrew/bin/{name}"
        );

    /// <summary>Leaves its connections open and silent, as a machine without a network does.</summary>
    public Task SilenceAsync() => SignalAsync("-STOP");

    /// <summary>Lets it go on after <see cref="SilenceAsync"/>.</summary>
    public Task ResumeAsync() => SignalAsync("-CONT");

    protected override ProcessStartInfo Command() => command(Folder);

    protected override void Forget() => throw new NotSupportedException("A node keeps its data.");

    private async Task SignalAsync(string signal)
    {
        using var kill = Process.Start("kill", [signal, Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }
}
