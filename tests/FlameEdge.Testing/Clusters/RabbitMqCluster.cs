using System.Diagnostics;

namespace FlameEdge.Testing.Clusters;

/// <summary>Three nodes of RabbitMQ 4 behind haproxy, from <c>brokers/rabbitmq/cluster</c>.</summary>
/// <param name="programs">The folder with <c>rabbitmq-server</c>, <c>erl</c> and <c>epmd</c>.</param>
public sealed class RabbitMqCluster(string programs) : BrokerCluster
{
    private const int BalancerPort = 1883;
    private const int NameServerPort = 4369;
    private const int BeforeFirstErlangPort = 25_671;

    private readonly string _cookie = Guid.NewGuid().ToString("N");

    public override IReadOnlyList<int> Ports => [PortFor(BalancerPort)];

    public override string? Profile => Path.Combine(SharedData.RepositoryRoot, "brokers", "rabbitmq", "profile.json");

    public override async Task StartAsync()
    {
        var haproxy = ClusterProcess.Find("haproxy");
        await StartOneAsync(new(PortFor(NameServerPort), _ => Erlang("epmd")));
        await StartNodesAsync(number => new(PortFor(BalancerPort + number), folder => Node(number, folder)));
        await StartOneAsync(new(Ports[0], folder => new(haproxy, ["-db", "-f", Copy("rabbitmq/cluster/haproxy.cfg", folder)])));
    }

    private ProcessStartInfo Node(int number, string folder)
    {
        File.WriteAllText(Path.Combine(folder, "plugins"), "[rabbitmq_mqtt].\n");
        var start = Erlang("rabbitmq-server");
        var settings = start.Environment;
        settings["HOME"] = folder;
        settings["RABBITMQ_ERLANG_COOKIE"] = _cookie;
        settings["RABBITMQ_NODENAME"] = $"node{number}@localhost";
        settings["RABBITMQ_DIST_PORT"] = $"{PortFor(BeforeFirstErlangPort + number)}";
        settings["RABBITMQ_MNESIA_BASE"] = Path.Combine(folder, "store");
        settings["RABBITMQ_LOG_BASE"] = Path.Combine(folder, "log");
        settings["RABBITMQ_PID_FILE"] = Path.Combine(folder, "pid");
        settings["RABBITMQ_ENABLED_PLUGINS_FILE"] = Path.Combine(folder, "plugins");
        settings["RABBITMQ_CONFIG_FILE"] = Copy("rabbitmq/cluster/rabbitmq.conf", folder, text =>
            text.Replace($":{BalancerPort + 1}", $":{BalancerPort + number}", StringComparison.Ordinal)
        );

        // One thread, which does not keep the processor busy before it sleeps.
        settings["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] =
            "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}";
        return start;
    }

    private ProcessStartInfo Erlang(string program)
    {
        var start = new ProcessStartInfo(Path.Combine(programs, program));
        start.Environment["PATH"] = $"{programs}{Path.PathSeparator}{start.Environment["PATH"]}";
        start.Environment["ERL_EPMD_ADDRESS"] = "127.0.0.1";
        start.Environment["ERL_EPMD_PORT"] = $"{PortFor(NameServerPort)}";
        return start;
    }
}
