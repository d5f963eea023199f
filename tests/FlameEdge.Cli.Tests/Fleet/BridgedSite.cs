using System.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>A site's mosquitto with <c>brokers/mosquitto/bridge.conf</c>, and its line to the fleet's mosquitto.</summary>
internal sealed class BridgedSite(Mosquitto broker, TcpProxy line) : IAsyncDisposable
{
    private static readonly string s_folder = Path.Combine(SharedData.RepositoryRoot, "brokers", "mosquitto");

    public static IEnumerable<string> ShippedLines => File.ReadLines(Path.Combine(s_folder, "bridge.conf"));

    public Mosquitto Broker => broker;

    public TcpProxy Line => line;

    /// <summary>Starts the fleet's broker with <c>brokers/mosquitto/mosquitto.conf</c>.</summary>
    public static Task<Mosquitto> StartFleetAsync() =>
        Mosquitto.StartAsync(
            static (home, port) =>
                File.ReadLines(Path.Combine(s_folder, "mosquitto.conf"))
                    .Select(text => text.Replace("listener 1883 ", $"listener {port} ", StringComparison.Ordinal))
                    .Select(text => text.Replace("/var/lib/mosquitto", home, StringComparison.Ordinal))
        );

    /// <summary>Starts a site. It replaces only what the file asks its reader to replace, and keeps mosquitto's default limits.</summary>
    /// <param name="member">The agent's folder in a secured fleet; null for a bridge without TLS.</param>
    public static async Task<BridgedSite> StartAsync(Mosquitto fleet, string agent = "gw-1", string? member = null)
    {
        var line = new TcpProxy(() => fleet.Port);
        var bridge = ShippedLines
            .Select(text =>
                text.StartsWith("address ", StringComparison.Ordinal)
                    ? $"address {(member is null ? "127.0.0.1" : "localhost")}:{line.Port}"
                    : text
            )
            .Select(text => text.Replace("gw-1", agent, StringComparison.Ordinal))
            .Select(text =>
                member is not null && text.StartsWith("#bridge_", StringComparison.Ordinal) ? WithFile(text[1..], member) : text
            );
        var broker = await Mosquitto.StartAsync(
            (home, port) =>
                [$"listener {port} 127.0.0.1", "allow_anonymous true", "persistence true", $"persistence_location {home}/", .. bridge]
        );
        return new(broker, line);
    }

    public static string UrlOf(Mosquitto broker) => $"mqtt://127.0.0.1:{broker.Port}";

    /// <summary>Connects a client that is no member of the fleet.</summary>
    public static Task<MqttSession> VisitAsync(Mosquitto broker) =>
        MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(UrlOf(broker)), Prefix = "outside" },
            new("visitor"),
            cancellationToken: TestContext.Current.CancellationToken
        );

    /// <summary>Stops a broker as its service does, so that it saves its messages.</summary>
    public static async Task StopAsync(Mosquitto broker)
    {
        using var running = Process.GetProcessById(broker.Id);
        using var signal = Process.Start("sh", ["-c", $"kill -TERM {broker.Id}"]);
        await running.WaitForExitAsync(TestContext.Current.CancellationToken);
        await broker.KillAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await broker.DisposeAsync();
        await line.DisposeAsync();
    }

    private static string WithFile(string setting, string member) =>
        setting.Replace("/etc/mosquitto/certs", member, StringComparison.Ordinal).Replace(".crt", ".pem", StringComparison.Ordinal);
}
