using System.Text;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What any client may have written about an agent ends no tool.</summary>
public class OddAgentTests
{
    private const string Birth =
        """{"agent":"a","incarnation":2,"version":"v","hardware":{"architecture":"x64","cores":4"""
        + ""","memoryBytes":1000000000,"freeStorageBytes":1000000000},"limits":{"workers":9},"runtimes":{"onnx":"1"}"""
        + ""","programs":["trainer"],"datasets":[{"name":"d-0","rows":10}],"datasetCount":1,"labels":{"site":"north"}}""";
    private const string State =
        """{"agent":"a","incarnation":1,"state":"busy","reason":"why","epoch":1,"revision":1"""
        + ""","work":[{"job":"demo","generation":"0123456789ab","worker":"trainer_0","attempt":1,"phase":"running"}]"""
        + ""","workCount":{"running":1,"done":1},"bytesToday":1}""";

    [Fact]
    public void It_is_shown_or_left_out_and_its_work_counted()
    {
        Assert.Equal(2, Assert.Single(FleetReading.Offers(Read(Birth, State))).Workers);
        foreach (
            var (birth, state) in OddNotices.Of(Birth).Select(odd => (odd, State)).Concat(OddNotices.Of(State).Select(odd => (Birth, odd)))
        )
        {
            var fleet = Read(birth, state);

            Assert.All(fleet, agent => Assert.Equal("a", agent.Birth.Agent));
            Assert.All(FleetReading.Offers(fleet), offer => Assert.InRange(offer.Workers, 0, 2_000_000));
            Assert.All(fleet, agent => Assert.DoesNotContain(agent.Birth.Datasets, dataset => dataset is null));
        }
    }

    private static IReadOnlyList<AgentReading> Read(string birth, string state) =>
        FleetReading.Of(
            new[]
            {
                (BulletinKind.Birth, birth),
                (BulletinKind.State, state),
                (BulletinKind.Alive, """{"session":"s","connection":1,"state":"online"}"""),
            }
                .Select(notice => new Bulletin(BulletinTopic.OfFleet(new AgentId("a"), notice.Item1), Encoding.UTF8.GetBytes(notice.Item2)))
                .ToDictionary(notice => notice.Topic)
        );
}
