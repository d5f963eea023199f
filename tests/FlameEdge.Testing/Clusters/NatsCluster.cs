using FlameEdge.Testing.Channels;

namespace FlameEdge.Testing.Clusters;

/// <summary>Three nodes of NATS, from <c>brokers/nats/cluster</c>.</summary>
/// <param name="tls">The broker's certificate; null for no TLS.</param>
/// <param name="rights">A file with users and their rights; null to let all in.</param>
public sealed class NatsCluster(TlsFiles? tls = null, string? rights = null) : BrokerCluster
{
    private readonly Dictionary<string, string> _nodeFiles = [];

    /// <summary>The ports of a node for MQTT, for NATS clients, and for other nodes.</summary>
    /// <param name="number">From 1.</param>
    public (int Mqtt, int Clients, int Routes) PortsOf(int number) =>
        (PortFor(1882 + number), PortFor(4220 + number), PortFor(6220 + number));

    public override async Task StartAsync()
    {
        var program = ClusterProcess.Find("nats-server");
        if (tls is not null)
        {
            await MakeNodeCertificatesAsync();
        }

        await StartNodesAsync(number =>
            new(PortsOf(number).Mqtt, folder =>
                new(program, ["-c", Copy($"nats/cluster/node-{number}.conf", folder, text => Secured(text, folder)), "-l", "log"])
            )
        );
    }

    private async Task MakeNodeCertificatesAsync()
    {
        using var folder = new TemporaryFolder();
        var script = Path.Combine(SharedData.RepositoryRoot, "brokers", "nats", "cluster", "certificates.sh");
        await using var run = RunningProgram.Start(script, [folder["nodes"], .. Enumerable.Repeat("127.0.0.1", Size)]);
        var (code, _, error) = await run.EndAsync();
        Xunit.Assert.True(code == 0, error);
        foreach (var file in Directory.EnumerateFiles(folder["nodes"]))
        {
            _nodeFiles[Path.GetFileName(file)] = await File.ReadAllTextAsync(file);
        }
    }

    private string Secured(string text, string folder)
    {
        if (tls is null || rights is null)
        {
            return text;
        }

        (string From, string To)[] files =
        [
            (tls.Certificate, "broker.pem"),
            (tls.Key, "broker.key"),
            (tls.Authority, "ca.pem"),
            (rights, "acl.conf"),
        ];
        foreach (var (from, to) in files)
        {
            File.Copy(from, Path.Combine(folder, to), overwrite: true);
        }

        foreach (var (name, content) in _nodeFiles)
        {
            File.WriteAllText(Path.Combine(folder, name), content);
        }

        return text.Replace("#tls", "tls", StringComparison.Ordinal).Replace("#include", "include", StringComparison.Ordinal);
    }
}
