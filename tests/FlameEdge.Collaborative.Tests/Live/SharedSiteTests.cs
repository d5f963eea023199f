using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Live;

public class SharedSiteTests
{
    private readonly PortableRandom _random = new(1);

    [Fact]
    public void Each_window_that_gets_a_label_is_judged_once_by_what_the_site_made_of_it()
    {
        var site = LiveSites.Make();
        (float[] Row, int Label)[] rows = [.. Enumerable.Range(0, 32).Select(_ => LiveSites.Draw(_random))];
        var right = rows.Take(16).Count(row => site.See(row.Row).Class == row.Label);

        Learn(site, rows[..16]);
        Learn(site, rows[..16]);
        Learn(site, rows[16..]); // It has not seen these.

        Assert.Equal((16, right, right), site.Judged);
    }

    [Fact]
    public void What_was_named_more_than_4096_windows_ago_is_learned_and_not_judged()
    {
        var site = LiveSites.Make();
        (float[] Row, int Label)[] rows = [.. Enumerable.Range(0, 4098).Select(_ => LiveSites.Draw(_random))];
        foreach (var (row, _) in rows)
        {
            site.See(row);
        }

        Learn(site, rows[..4]);

        Assert.Equal(2, site.Judged.Of);
        Assert.Equal(1, site.Batches);
    }

    [Fact]
    public void A_site_that_came_back_says_the_same_as_one_that_was_never_away()
    {
        var one = LiveSites.Make();
        Live(one, 1600);
        one.Answered = new Dictionary<string, int> { ["low"] = 3 };

        var two = LiveSites.Make();
        two.Read(new SnapshotReader(Memory(one)));

        Assert.Equal(one.Judged, two.Judged);
        Assert.Equal(3, two.Answered["low"]);
        for (var part = 0; part < 50; part++)
        {
            (float[] Row, int Label)[] rows = [.. Enumerable.Range(0, 16).Select(_ => LiveSites.Draw(_random))];
            Assert.Equal(rows.Select(row => one.See(row.Row)), rows.Select(row => two.See(row.Row)));
            Learn(one, rows);
            Learn(two, rows);
        }

        Assert.Equal(Memory(one), Memory(two));
    }

    private static byte[] Memory(SharedSite site)
    {
        var writer = new SnapshotWriter();
        site.Write(writer);
        return System.Buffers.BuffersExtensions.ToArray(writer.Bytes);
    }

    private static void Learn(SharedSite site, (float[] Row, int Label)[] rows) =>
        site.Learn(new Batch(rows.SelectMany(static row => row.Row).ToArray(), rows.Select(static row => row.Label).ToArray()));

    private void Live(SharedSite site, int count)
    {
        foreach (var rows in Enumerable.Range(0, count).Select(_ => LiveSites.Draw(_random)).Chunk(16))
        {
            foreach (var (row, _) in rows)
            {
                site.See(row);
            }

            Learn(site, rows);
        }
    }
}
