using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Rights for one job whose devices are not known yet.</summary>
public sealed class JobRightsTests : IDisposable
{
    private const string Job = """
        job: mills
        datasets: [{ name: logs, onBoard: "mill-*" }]
        model: { kind: mlp, hidden: [4] }

        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_agent_reads_what_is_sent_to_a_trainer_that_joins_later_and_no_other_job()
    {
        var agent = await RightsAsync(
            """
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            """
        );

        Assert.True(agent.MayRead("flameedge/data/mills/param/default/+/+/trainer_41"));
        Assert.False(agent.MayRead("flameedge/data/saws/param/default/+/+/trainer_0"));
    }

    [Fact]
    public async Task An_agent_reads_what_is_sent_to_every_site_of_live_Canoe()
    {
        var agent = await RightsAsync(
            """
            topology:
              roles: [{ name: site, isDataConsumer: true }]
              channels:
                - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            canoe: { live: true }
            """
        );

        Assert.True(agent.MayRead("flameedge/data/mills/metadata/default/+/+/site_1"));
        Assert.True(agent.MayRead("flameedge/data/mills/packet/default/+/+/site_7"));
    }

    [Fact]
    public async Task An_agent_reads_in_the_groups_that_the_labels_of_devices_will_make()
    {
        var agent = await RightsAsync(
            """
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: hall }, { name: top }]
              channels:
                - { name: lower, pair: [trainer, hall], groupBy: { label: region } }
                - { name: upper, pair: [hall, top] }
            """
        );

        Assert.True(agent.MayRead("flameedge/here/mills/lower/east/+/+"));
        Assert.True(agent.MayRead("flameedge/data/mills/lower/east/+/+/trainer_3"));
        Assert.True(agent.MayRead("flameedge/data/mills/upper/default/+/+/hall_2"));
    }

    private async Task<UserAccess> RightsAsync(string topology)
    {
        await File.WriteAllTextAsync(_folder["job.yaml"], Job + topology, TestContext.Current.CancellationToken);
        var outcome = await Outcome.OfAsync(
            "topology",
            "acl",
            _folder["job.yaml"],
            "--agents",
            "mill-1",
            "--broker-type",
            "embedded",
            "--out",
            _folder["rights.json"]
        );
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
        return Assert.Single(AccessList.Read(_folder["rights.json"]).Users);
    }
}
