using FlameEdge.Cli.Securing;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Our other files for mosquitto keep messages as long as the one that <see cref="BridgeCutTests"/> runs for the fleet.</summary>
public sealed class MosquittoFilesTests
{
    private static readonly string[] s_keys =
    [
        "max_queued_messages",
        "max_queued_bytes",
        "persistence",
        "autosave_interval",
        "persistent_client_expiration",
        "upgrade_outgoing_qos",
    ];

    [Theory]
    [InlineData("brokers/mosquitto/tls.conf")]
    [InlineData("samples/container/mosquitto.conf")]
    public void A_file_for_the_fleets_broker_has_the_tested_limits(string file)
    {
        var tested = LimitsOf("brokers/mosquitto/mosquitto.conf");

        Assert.Equal(s_keys.Length, tested.Count);
        Assert.Equal(tested, LimitsOf(file));
    }

    [Fact]
    public void So_has_the_file_of_fleet_init()
    {
        using var folder = new TemporaryFolder();

        new MosquittoFolder(folder.Path, new("mqtts://localhost")).Write("", [], sensors: null, TextWriter.Null);

        Assert.Equal(LimitsOf("brokers/mosquitto/mosquitto.conf"), LimitsOf(folder["mosquitto.conf"]));
    }

    private static List<string> LimitsOf(string file) =>
        [
            .. File.ReadLines(Path.Combine(SharedData.RepositoryRoot, file))
                .Where(static line => s_keys.Contains(line.Split(' ')[0], StringComparer.Ordinal))
                .Order(StringComparer.Ordinal),
        ];
}
