using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Significance;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A site on an agent learns a class from its first label, but sends nothing of it before it has five rows.</summary>
public sealed class SmallClassTests
{
    private static readonly ulong s_bearing = SiteSetup.LabelId("bearing");

    [Fact]
    public void A_site_names_a_small_class_itself_and_offers_nothing_of_it()
    {
        var site = Knowing(bearings: 4);
        var neighbour = new TestSite(2);
        neighbour.SetUsual(neighbour.Machine.Windows(120, Compressor.Healthy));

        neighbour.Borrow(site);

        Assert.InRange(site.ShareOf("bearing", Compressor.Bearing), 0.8, 1);
        Assert.Equal(0, site.Record().Classes.Single(static known => known.LabelId == s_bearing).Recall);
        Assert.Equal([1], neighbour.Site.Specialists.Select(static held => held.Label));
    }

    [Fact]
    public void A_specialist_is_the_same_with_and_without_the_rows_of_a_small_class()
    {
        var neighbour = new TestSite(2);
        neighbour.SetUsual(neighbour.Machine.Windows(120, Compressor.Healthy));
        var request = neighbour.Site.TakeRequests()[0];
        var without = Knowing(bearings: 0).Site.Help(request);

        Assert.NotNull(without);
        Assert.Equal(without, Knowing(bearings: 4).Site.Help(request));
        Assert.NotEqual(without, Knowing(bearings: 4, floor: 1).Site.Help(request));
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    public void A_site_lends_no_whole_model_that_has_learned_a_small_class(int bearings, bool lends)
    {
        var site = Knowing(bearings);
        for (var answer = 0; answer < 12; answer++)
        {
            site.Answer("ok", site.Machine.Windows(20, Compressor.Healthy));
        }

        var request = new KnowledgeRequest
        {
            Target = "site_2",
            Classes = [],
            WantsModel = true,
            Counts = new Dictionary<ulong, double>(),
            InputContract = site.Site.Setup.InputContract,
            Lineage = 0,
        };
        var wish = new ModelWish(Conditions.Of(new double[site.Site.Setup.RowSize]), double.MaxValue);

        Assert.Equal((lends, lends), (site.Site.Help(request) is not null, site.Site.Lend(wish) is not null));
    }

    [Fact]
    public void Rows_of_a_small_class_are_no_counterexamples()
    {
        var examples = new ExampleStore(3, 100, new(1)) { Floor = RowFloor.Usual };
        foreach (
            var (label, row) in new[] { 20, 20, 4 }
                .Index()
                .SelectMany(static one => Enumerable.Range(0, one.Item).Select(row => (one.Index, row)))
        )
        {
            examples.Add([label, row], label);
        }

        Assert.Equal([0], HeldOutRows.Of(examples, 1, 100, new(1))!.Rest);
        Assert.Null(HeldOutRows.Of(examples, 2, 100, new(1)));
    }

    private static TestSite Knowing(int bearings, int floor = 5)
    {
        var site = new TestSite(1, floor: new(floor));
        site.SetUsual(site.Machine.Windows(120, Compressor.Healthy));
        site.Answer("leak", site.Machine.Windows(20, Compressor.Leak));
        site.Answer("bearing", site.Machine.Windows(bearings, Compressor.Bearing));
        return site;
    }
}
