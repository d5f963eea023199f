using System.Buffers;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>Two sites in a world of two seasons: what means a class in one means the other class in the other.</summary>
public class LiveSiteTests
{
    private const int Batch = 16;
    private readonly PortableRandom _random = new(1);

    [Fact]
    public void A_neighbours_model_names_rows_before_any_label_has_come()
    {
        var site = Make("site");
        var neighbour = Make("neighbour");
        Learn(neighbour, season: 0, rows: 3200);
        Learn(neighbour, season: 1, rows: 3200);

        Assert.InRange(Play(site, neighbour, season: 0, rows: 1000), 0.9, 1);
        Assert.InRange(Play(site, neighbour, season: 1, rows: 1000), 0.8, 1); // The change is noticed after some rows.
    }

    [Fact]
    public void A_neighbour_whose_models_are_wrong_is_not_asked_for_a_while()
    {
        var site = Disappointed();

        Assert.Null(site.Ask(["neighbour"]));
        Assert.Null(Named(site, season: 0).Naming.Helper);
    }

    [Fact]
    public void It_gets_another_chance_after_30_days()
    {
        var site = Disappointed();
        site.Forget(today: 1000);
        site.Forget(today: 1029);
        Assert.Null(AskedLater());

        site.Forget(today: 1030);
        Assert.Equal("neighbour", AskedLater());

        string? AskedLater()
        {
            for (var row = 0; row < 50; row++)
            {
                Named(site, season: 0);
            }

            return site.Ask(["neighbour"])?.Helper;
        }
    }

    [Fact]
    public void A_site_that_came_back_goes_on_to_the_last_bit_as_if_it_had_never_been_away()
    {
        var neighbour = Make("neighbour");
        Learn(neighbour, season: 0, rows: 3200);
        Learn(neighbour, season: 1, rows: 3200);
        var one = MakeWhole("site");
        Live(one.Live, neighbour, Rows(season: 0, count: 1600));
        Live(one.Live, neighbour, Rows(season: 1, count: 1000));

        var two = MakeWhole("site");
        var reader = new SnapshotReader(Memory(one));
        ((IRemembered)two.Site).Read(reader);
        two.Live.Read(reader);
        Assert.True(reader.IsAtEnd);

        var rows = Rows(season: 0, count: 1600);
        var said = Live(one.Live, neighbour, rows);
        Assert.Contains(said, static naming => naming.Helper is not null && naming.By.Past >= 0);
        Assert.Equal(said, Live(two.Live, neighbour, rows));
        Assert.Equal(Memory(one), Memory(two));
    }

    // A site whose only neighbour lent it models that were wrong.
    private LiveSite Disappointed()
    {
        var site = Make("site");
        var neighbour = Make("neighbour");
        Learn(neighbour, season: 0, rows: 3200, isWrong: true);
        Learn(site, season: 0, rows: 1600);
        Play(site, neighbour, season: 1, rows: 200);
        var named = Enumerable.Range(0, 40 * Batch).Select(_ => Named(site, season: 0)).ToArray();
        foreach (var rows in named.Chunk(Batch))
        {
            site.Learn(
                rows.SelectMany(static row => row.Values).ToArray(),
                [.. rows.Select(static row => row.Label)],
                [.. rows.Select(static row => (row.Naming, row.Row))]
            );
        }

        return site;
    }

    private static LiveSite Make(string name) => MakeWhole(name).Live;

    private static (LiveSite Live, Site Site) MakeWhole(string name)
    {
        var setup = new SiteSetup
        {
            Name = name,
            Classes = ["low", "high"],
            SampleShape = [3],
            Inputs = "test",
            Seed = 7,
        };
        var site = new Site(
            setup,
            DenseNetwork.Drawn(3, [3, 16, 2]),
            new() { Collaborates = false, ReplayAmong = 40 },
            TimeProvider.System
        );
        return (new(setup, site), site);
    }

    private static byte[] Memory((LiveSite Live, Site Site) whole)
    {
        var writer = new SnapshotWriter();
        ((IRemembered)whole.Site).Write(writer);
        whole.Live.Write(writer);
        return writer.Bytes.ToArray();
    }

    // Names each row, learns it soon after, and asks the neighbour when it wants to.
    private static List<Naming> Live(LiveSite site, LiveSite neighbour, (float[] Values, int Label)[] rows)
    {
        var said = new List<Naming>();
        foreach (var batch in rows.Chunk(Batch))
        {
            (Naming Naming, long Row)[] named = [.. batch.Select(row => (site.Name(row.Values), site.Rows))];
            said.AddRange(named.Select(static row => row.Naming));
            site.Learn(batch.SelectMany(static row => row.Values).ToArray(), [.. batch.Select(static row => row.Label)], named);
            if (site.Ask(["neighbour"]) is { } asked)
            {
                site.Receive(asked.Helper, neighbour.Lend(asked.Wish), helpers: 1);
            }
        }

        return said;
    }

    private (float[] Values, int Label)[] Rows(int season, int count) => [.. Enumerable.Range(0, count).Select(_ => Row(season))];

    private (float[] Values, int Label) Row(int season)
    {
        var label = _random.Below(2);
        var side = label == season ? 1 : -1;
        return ([side + (float)(0.3 * _random.Normal()), (season * 4) + (float)(0.3 * _random.Normal()), (float)_random.Normal()], label);
    }

    private (float[] Values, int Label, Naming Naming, long Row) Named(LiveSite site, int season)
    {
        var (values, label) = Row(season);
        return (values, label, site.Name(values), site.Rows);
    }

    private void Learn(LiveSite site, int season, int rows, bool isWrong = false)
    {
        for (var row = 0; row < rows; row += Batch)
        {
            var batch = Enumerable.Range(0, Batch).Select(_ => Row(season)).ToArray();
            Span<(Naming, long)> named = new (Naming, long)[Batch];
            named.Fill((new(-1, 0, (-1, -1, -1), null), 0));
            site.Learn(
                batch.SelectMany(static one => one.Values).ToArray(),
                [.. batch.Select(one => isWrong ? 1 - one.Label : one.Label)],
                named
            );
        }
    }

    // The share of rows that it names rightly without learning.
    private double Play(LiveSite site, LiveSite neighbour, int season, int rows)
    {
        var right = 0;
        for (var row = 0; row < rows; row++)
        {
            var named = Named(site, season);
            right += named.Naming.Class == named.Label ? 1 : 0;
            if (site.Ask(["neighbour"]) is { } asked)
            {
                site.Receive(asked.Helper, neighbour.Lend(asked.Wish), helpers: 1);
            }
        }

        return (double)right / rows;
    }
}
