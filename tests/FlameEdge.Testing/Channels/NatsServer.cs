using System.Diagnostics;

namespace FlameEdge.Testing.Channels;

/// <summary>A NATS server of our own with its MQTT listener on a free loopback port.</summary>
public sealed class NatsServer : BrokerProcess
{
    /// <summary>Why tests that need it skip where it is absent.</summary>
    public const string Absent = "nats-server is not installed (run ./test setup)";

    // The seconds for a handshake and for a login. The default of two is too short for a new process on a busy machine.
    private const string Patience = "120";

    private readonly string _program;

    private NatsServer(string program, string folder, int port)
        : base(folder, port) => _program = program;

    /// <summary>Starts one.</summary>
    /// <param name="tls">
    /// The files of its TLS listener: every client shows a certificate, whose subject is its user. Null for plain text.
    /// </param>
    public static Task<NatsServer> StartAsync(TlsFiles? tls = null) => StartOnFreePortAsync(() => ConfigureAsync(tls));

    private static async Task<NatsServer> ConfigureAsync(TlsFiles? tls)
    {
        var program = Require(
            Absent,
            "/usr/sbin/nats-server",
            "/usr/bin/nats-server",
            "/usr/local/bin/nats-server",
            "/opt/homebrew/bin/nats-server"
        );
        var folder = Directory.CreateTempSubdirectory("flameedge-nats-").FullName;
        var nats = new NatsServer(program, folder, FreePort.Find());
        var files = $"cert_file: \"{tls?.Certificate}\", key_file: \"{tls?.Key}\", ca_file: \"{tls?.Authority}\"";
        var secured = tls is null ? string.Empty : $", tls {{ {files}, verify_and_map: true, timeout: {Patience} }}";
        await File.WriteAllTextAsync(
            Path.Combine(folder, "nats.conf"),
            $$"""
            server_name: flameedge
            log_file: "{{nats.LogFile}}"
            listen: 127.0.0.1:{{FreePort.Find()}}
            jetstream { store_dir: "{{folder}}/store" }
            max_payload: 1MB
            mqtt { listen: 127.0.0.1:{{nats.Port}}, max_ack_pending: 100, authorization { timeout: {{Patience}} } {{secured}} }
            include "acl.conf"
            """
        );
        await File.WriteAllTextAsync(nats.Rules, string.Empty);
        return nats;
    }

    /// <summary>The file of users and their permissions, empty at first.</summary>
    private string Rules => Path.Combine(Folder, "acl.conf");

    private string LogFile => Path.Combine(Folder, "nats.log");

    /// <summary>Gives it other users and permissions while it runs, as <c>nats-server --signal reload</c> does.</summary>
    public async Task ReloadAsync(string rules)
    {
        var before = Reloads();
        await File.WriteAllTextAsync(Rules, rules);
        // Null is for shell execution only.
        using var signal = Process.Start(new ProcessStartInfo(_program, ["--signal", $"reload={Id}"]) { UseShellExecute = false })!;
        await signal.WaitForExitAsync();
        if (signal.ExitCode != 0)
        {
            throw new InvalidOperationException($"nats-server --signal reload ended with {signal.ExitCode}");
        }

        // The signal only starts the reload. Until it ends, the server refuses the new users.
        await Eventually.HoldsAsync(() => Reloads() > before, Log);
    }

    protected override ProcessStartInfo Command() => new(_program, ["-c", Path.Combine(Folder, "nats.conf")]) { UseShellExecute = false };

    protected override void Forget() => Directory.Delete(Path.Combine(Folder, "store"), recursive: true);

    private string Log()
    {
        using var reader = new StreamReader(new FileStream(LogFile, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd();
    }

    private int Reloads() => Log().AsSpan().Count("Reloaded server configuration");
}
