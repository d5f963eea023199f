using System.Text.RegularExpressions;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Clusters;

namespace FlameEdge.Scenarios.Brokers;

/// <summary>With the secured files that we ship, every port of a broker refuses a client without a login.</summary>
[Trait("group", "all")]
public sealed partial class SecuredPortTests : IAsyncLifetime
{
    private const string Member = "controller";
    private static readonly string[] s_names = ["", Member, $"CN={Member}"];
    private readonly TemporaryFolder _folder = new();
    private FleetIdentities _identities = null!; // Set before each test.

    private TlsFiles Broker => _identities.FilesOf("broker");

    public async ValueTask InitializeAsync() => _identities = await FleetIdentities.MakeAsync(Member);

    public ValueTask DisposeAsync()
    {
        _identities.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Mosquitto_with_certificates_accepts_only_members()
    {
        var rights = await RightsAsync("mosquitto");
        await using var broker = await Mosquitto.StartAsync(
            (home, port) =>
                [
                    Secured(
                        "mosquitto/tls.conf",
                        ("8883", $"{port} 127.0.0.1"),
                        ("identity/", $"{Path.GetDirectoryName(Broker.Authority)}/"),
                        ("acl_file acl", $"acl_file {rights}"),
                        ("/var/lib/mosquitto", home)
                    ),
                ]
        );

        await ListensOnlyOnAsync(broker, broker.Port);
        await AcceptsOnlyMembersAsync(broker.Port);
    }

    [Fact]
    public async Task Mosquitto_with_passwords_also_closes_the_port_of_the_trial()
    {
        var secured = FreePort.Find();
        await File.WriteAllTextAsync(_folder["passwords"], string.Empty);
        await using var broker = await Mosquitto.StartAsync(
            (home, port) =>
                [
                    Secured(
                        "mosquitto/mosquitto.conf",
                        ("listener 1883", $"listener {port}"),
                        ("listener 8883", $"listener {secured} 127.0.0.1"),
                        ("/etc/mosquitto/certs/ca.crt", Broker.Authority),
                        ("/etc/mosquitto/certs/server.crt", Broker.Certificate),
                        ("/etc/mosquitto/certs/server.key", Broker.Key),
                        ("/etc/mosquitto/passwords", _folder["passwords"]),
                        ("/var/lib/mosquitto", home)
                    ),
                ]
        );

        await ListensOnlyOnAsync(broker, broker.Port, secured);
        await RefusesMqttAsync(broker.Port, usesTls: false);
        await RefusesMqttAsync(secured, usesTls: true);
    }

    [Fact]
    public async Task Mosquitto_of_fleet_init_asks_members_and_sensors_for_a_login()
    {
        var members = FreePort.Find();
        var sensors = FreePort.Find();
        var options = $"--broker mqtts://localhost:{members} --sensor-broker mqtt://127.0.0.1:{sensors} --agents press-1 --sensors meter";
        await CallAsync(["fleet", "init", .. options.Split(' '), "--sensor-topics", "tele/%u/#", "--folder", _folder["fleet"]]);
        string[] start = ["-c", "cd \"$0\" && exec \"$1\" -c mosquitto.conf", _folder["fleet", "broker"], ClusterProcess.Find("mosquitto")];
        await using var broker = new ClusterProcess(members, _ => new("/bin/sh", start));
        await broker.StartAgainAsync();

        await ListensOnlyOnAsync(broker, members, sensors);
        await RefusesMqttAsync(members, usesTls: true);
        await RefusesMqttAsync(sensors, usesTls: false);
        Assert.False(await RawLogin.Mqtt("meter", "meter").IsAcceptedAsync(sensors));
    }

    [Fact]
    public async Task NATS_accepts_no_member_by_name_alone()
    {
        var mqtt = FreePort.Find();
        var clients = FreePort.Find();
        await RightsAsync("nats");
        var configuration = Secured(
            "nats/nats.conf",
            (":1883", $":{mqtt}"),
            (":4222", $":{clients}"),
            ("broker.pem", Broker.Certificate),
            ("broker.key", Broker.Key),
            ("ca.pem", Broker.Authority)
        );
        await File.WriteAllTextAsync(_folder["nats.conf"], configuration);
        var program = ClusterProcess.Find("nats-server");
        await using var broker = new ClusterProcess(mqtt, _ => new(program, ["-c", _folder["nats.conf"]]));
        await broker.StartAgainAsync();

        await ListensOnlyOnAsync(broker, mqtt, clients);
        await AcceptsOnlyMembersAsync(mqtt);
        await RefusesNatsAsync(clients);
    }

    [Fact]
    public async Task A_NATS_cluster_accepts_no_other_node_even_with_the_certificate_of_a_member()
    {
        await using var cluster = new NatsCluster(Broker, await RightsAsync("nats"));
        await cluster.StartAsync();

        foreach (var (index, node) in cluster.Nodes.Index())
        {
            var (mqtt, clients, routes) = cluster.PortsOf(index + 1);
            await ListensOnlyOnAsync(node, mqtt, clients, routes);
            await AcceptsOnlyMembersAsync(mqtt);
            await RefusesNatsAsync(clients);
            Assert.False(await RawLogin.NatsNode.IsAcceptedAsync(routes));
            Assert.False(await RawLogin.NatsNode.IsAcceptedAsync(routes, usesTls: true));
            Assert.False(await RawLogin.NatsNode.IsAcceptedAsync(routes, usesTls: true, _identities.FilesOf(Member)));
        }
    }

    [Fact]
    public async Task The_NATS_cluster_of_a_trial_accepts_the_same_greetings()
    {
        await using var cluster = new NatsCluster();
        await cluster.StartAsync();
        var (mqtt, clients, routes) = cluster.PortsOf(1);

        await ListensOnlyOnAsync(cluster.Nodes[0], mqtt, clients, routes);
        Assert.True(await RawLogin.Nats($"CN={Member}").IsAcceptedAsync(clients));
        Assert.True(await RawLogin.NatsNode.IsAcceptedAsync(routes));
    }

    [Fact]
    public async Task RabbitMQ_asks_for_a_certificate_a_password_or_its_cookie()
    {
        await using var broker = await RabbitMq.StartAsync(node =>
            Secured(
                "rabbitmq/rabbitmq.conf",
                (":1883", $":{FreePort.Find()}"),
                ("= 8883", $"= 127.0.0.1:{node.Port}"),
                ("/etc/rabbitmq/ca.pem", Broker.Authority),
                ("/etc/rabbitmq/broker.pem", Broker.Certificate),
                ("/etc/rabbitmq/broker.key", Broker.Key)
            ) + $"management.tcp.ip = 127.0.0.1\nmanagement.tcp.port = {node.ManagementPort}\n"
        );
        await broker.ControlAsync("add_user", Member, Guid.NewGuid().ToString("N"));
        await broker.ControlAsync("set_permissions", Member, ".*", ".*", ".*");

        await ListensOnlyOnAsync(broker, broker.Port, broker.ManagementPort, broker.NodePort);
        await AcceptsOnlyMembersAsync(broker.Port);
        Assert.False(await RawLogin.Http.IsAcceptedAsync(broker.ManagementPort));
        await Assert.ThrowsAsync<InvalidOperationException>(() => broker.ControlAsync("--erlang-cookie", "another", "list_users"));
    }

    /// <summary>A file of <c>brokers</c> with its lines for the field switched on, and with the ports and paths of a test.</summary>
    private static string Secured(string file, params (string Written, string Own)[] changes)
    {
        var text = SwitchedOff().Replace(File.ReadAllText(Command.Repository("brokers", file)), string.Empty);
        foreach (var (written, own) in changes)
        {
            Assert.Contains(written, text, StringComparison.Ordinal);
            text = text.Replace(written, own, StringComparison.Ordinal);
        }

        return text;
    }

    private static async Task ListensOnlyOnAsync(BrokerProcess broker, params int[] ports)
    {
        var open = await Eventually.ValueAsync(() => Task.FromResult(ListeningPorts.Of(broker.Id)), found => found.IsSupersetOf(ports));
        Assert.Equal(ports.Order(), open.Order());
    }

    private static Task RefusesMqttAsync(int port, bool usesTls) =>
        Assert.AllAsync(s_names, async user => Assert.False(await RawLogin.Mqtt(Member, user).IsAcceptedAsync(port, usesTls)));

    private static Task RefusesNatsAsync(int port) =>
        Assert.AllAsync(s_names, async user => Assert.False(await RawLogin.Nats(user).IsAcceptedAsync(port)));

    private static async Task CallAsync(params string[] arguments)
    {
        var (code, _, error) = await Command.CallAsync(arguments);
        Assert.True(code == ExitCode.Ok, error);
    }

    [GeneratedRegex("(?<=^ *)#(?=[a-z])", RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SwitchedOff();

    private async Task AcceptsOnlyMembersAsync(int port)
    {
        // A cluster accepts its first client when the nodes have found each other.
        await Eventually.HoldsAsync(() => RawLogin.Mqtt(Member, "").IsAcceptedAsync(port, usesTls: true, _identities.FilesOf(Member)));
        await RefusesMqttAsync(port, usesTls: true);
        await RefusesMqttAsync(port, usesTls: false);
    }

    private async Task<string> RightsAsync(string product)
    {
        var file = _folder["acl.conf"];
        await CallAsync("topology", "acl", "--agents", "press-1", "--controllers", Member, "--broker-type", product, "--out", file);
        return file;
    }
}
