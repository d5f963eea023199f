using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Benchmarks.Rounds;

/// <summary>
/// A mosquitto of our own on the loopback, without persistence and with unlimited queues; the same for the floor and for us.
/// </summary>
internal sealed class LoopbackBroker : IDisposable
{
    private readonly string _configuration;
    private Process _process;

    private LoopbackBroker(string configuration, int port)
    {
        _configuration = configuration;
        Port = port;
        _process = Launch();
    }

    /// <summary>Where it listens.</summary>
    public int Port { get; }

    /// <summary>The broker's process.</summary>
    public int ProcessId => _process.Id;

    /// <summary>Its address.</summary>
    public string Address => $"mqtt://127.0.0.1:{Port}";

    /// <summary>Starts one and returns when it takes connections.</summary>
    public static async Task<LoopbackBroker> StartAsync(string folder, string settings = "")
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        var port = ((IPEndPoint)probe.LocalEndpoint).Port;
        probe.Stop();
        var file = Path.Combine(folder, "mosquitto.conf");
        await File.WriteAllTextAsync(
            file,
            $"listener {port} 127.0.0.1\nallow_anonymous true\npersistence false\nmax_queued_messages 0\nlog_type error\n{settings}\n"
        );
        var broker = new LoopbackBroker(file, port);
        await broker.AnswersAsync();
        return broker;
    }

    /// <summary>Kills it as a power cut would, and starts it again with nothing remembered.</summary>
    public async Task KillAndRestartAsync()
    {
        Dispose();
        _process = Launch();
        await AnswersAsync();
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    // Null only with the shell.
    private Process Launch() => Process.Start(new ProcessStartInfo("mosquitto", ["-c", _configuration]) { UseShellExecute = false })!;

    private Task AnswersAsync() => FreePort.UntilOpenAsync(Port, Eventually.Limit);
}
