using FlameEdge.Collaborative.Live;
using FlameEdge.Models;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Live;

public class LiveRowsTests
{
    private const string Device = "press-1";
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly FakeTimeProvider _time = new();
    private readonly SharedSite _site = LiveSites.Make();
    private readonly LiveRows _rows;

    public LiveRowsTests()
    {
        _rows = new("job", new RowMaker(LiveSites.Description), _site, _time);
        _rows.Begin(new(["a", "b", "c"], ""));
    }

    [Fact]
    public void Sixteen_rows_are_a_batch_and_fewer_are_one_after_a_minute()
    {
        Learn(15);
        Assert.Null(_rows.Take());

        _rows.Learn(Device, Window(15), "low");
        _rows.Learn(Device, Window(16), "low");
        Assert.Equal(Enumerable.Range(0, 16), Taken());
        Assert.Null(_rows.Take());

        _time.Advance(s_minute);
        Assert.Equal([16], Taken());
        Assert.Null(_rows.Take());
    }

    [Fact]
    public void An_answer_is_learned_at_once_with_all_that_waited_before_it()
    {
        Learn(3);
        _rows.Learn([new(Device, "high", 4, [.. Enumerable.Range(10, 20).Select(Window)])]);

        Assert.Equal([0, 1, 2, .. Enumerable.Range(10, 13)], Taken());
        Assert.Equal(Enumerable.Range(23, 7), Taken());
        Assert.Null(_rows.Take());
        Assert.Equal(4, _rows.Learned["high"]);
    }

    [Fact]
    public void An_answer_counts_as_learned_when_its_last_row_has_been_taken()
    {
        _rows.Learn([new(Device, "high", 1, [.. Enumerable.Range(0, 20).Select(Window)])]);
        _rows.Learn([new(Device, "low", 5, [Window(20)])]);

        Taken();
        Assert.Empty(_rows.Learned);

        Taken();
        Assert.Equal(new Dictionary<string, int> { ["high"] = 1, ["low"] = 5 }, _rows.Learned);
    }

    [Fact]
    public void An_answer_that_was_learned_in_an_earlier_run_is_known_by_its_number()
    {
        _rows.Restore(new Dictionary<string, int> { ["low"] = 7, ["high"] = 2 });
        _rows.Learn([new(Device, "low", 7, [Window(1)]), new(Device, "high", 3, [])]);

        Assert.Equal(new Dictionary<string, int> { ["low"] = 7, ["high"] = 3 }, _rows.Learned);
        Assert.False(_rows.IsDue);
    }

    [Fact]
    public void Of_more_than_4096_rows_that_wait_the_oldest_go()
    {
        Learn(4100);

        List<int> taken = [];
        while (_rows.Take() is { } batch)
        {
            taken.AddRange(Numbers(batch));
        }

        Assert.Equal(Enumerable.Range(4, 4096), taken);
    }

    [Fact]
    public void A_class_that_the_job_does_not_know_is_not_learned()
    {
        _rows.Learn(Device, Window(1), "broken");
        _rows.Learn([new(Device, "broken", 1, [Window(2)])]);
        _time.Advance(s_minute);

        Assert.False(_rows.IsDue);
        Assert.Null(_rows.Take());
    }

    [Fact]
    public void Windows_are_named_as_soon_as_the_site_has_learned()
    {
        var random = new PortableRandom(1);
        for (var row = 0; row < 800; row++)
        {
            var (values, label) = LiveSites.Draw(random);
            _rows.See(Device, values);
            _rows.Learn(Device, values, LiveSites.Classes[label]);
            _ = _rows.Take() is { } batch ? _site.Learn(batch) : null;
        }

        Assert.Equal("low", _rows.Name(Device, [-1, 0, 0])?.Class);
        Assert.Equal("high", _rows.Name(Device, [1, 0, 0])?.Class);
        Assert.Equal(800, _rows.Figures?.Of);
    }

    [Fact]
    public void Without_a_common_value_windows_have_no_name_and_nothing_is_learned()
    {
        _rows.Begin(new(["d"], ""));
        _rows.See(Device, [1]);
        _rows.Learn([
            new(
                Device,
                "low",
                1,
                [
                    [1],
                ]
            ),
        ]);

        Assert.Null(_rows.Name(Device, [1]));
        Assert.False(_rows.IsDue);
        Assert.Contains("none of the job's values", _rows.Fault, StringComparison.Ordinal);
    }

    // The second value tells the window's number, within the eight deviations that a row can have.
    private static float[] Window(int number) => [0, number / 1024f, 0];

    private static IEnumerable<int> Numbers(FlameEdge.Collaborative.Streams.Batch batch) =>
        batch.Samples.ToArray().Chunk(3).Select(static row => (int)(row[1] * 1024));

    private void Learn(int count)
    {
        for (var number = 0; number < count; number++)
        {
            _rows.Learn(Device, Window(number), "low");
        }
    }

    private IEnumerable<int> Taken() => Numbers(_rows.Take() ?? throw new InvalidOperationException("no batch is due"));
}
