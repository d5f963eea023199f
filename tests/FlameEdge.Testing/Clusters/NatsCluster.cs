using FlameEdge.Testing.Channels;

namespace FlameEdge.Testing.Clusters;

/// <summary>Three nodes of NATS, from <c>brokers/nats/cluster</c>.</summary>
/// <param name="tls">The broker's certificate; null for no TLS.</param>
/// <param name="rights">A file with users and their rights; null to let all in.</param>
public sealed class NatsCluster(TlsFiles? tls = null, string? rights = null) : BrokerCluster
{
    private const int BeforeFirstPort = 1882;

    public override Task StartAsync()
    {
        var program = ClusterProcess.Find("nats-server");
        return StartNodesAsync(number =>
            new(PortFor(BeforeFirstPort + number), folder =>
                new(program, ["-c", Copy($"nats/cluster/node-{number}.conf", folder, text => Secured(text, folder)), "-l", "log"])
            )
        );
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

        return text.Replace("#tls", "tls", StringComparison.Ordinal).Replace("#include", "include", StringComparison.Ordinal);
    }
}
