using System.Text;
using FlameEdge.State;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>Many alarms, compared with the limits that ntfy documents.</summary>
public sealed class StormTests : IAsyncLifetime
{
    private readonly MemoryStateStore _state = new();
    private readonly PlayedDelivery _played;

    public StormTests() => _played = new(_state, "ntfy.sh");

    public async ValueTask InitializeAsync() => await _played.StartAsync();

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Theory]
    [Trait("group", "all")]
    [InlineData(1, 0)]
    [InlineData(40, 3)]
    [InlineData(50, 36)]
    public void A_thousand_alarms_and_their_ends_are_each_counted_within_a_minute(int waves, int secondsApart)
    {
        List<TimeSpan> times = [];
        foreach (var begins in (bool[])[true, false])
        {
            foreach (var wave in Enumerable.Range(0, 1000).Select(static number => $"€{number}").Chunk(1000 / waves))
            {
                Array.ForEach(wave, device => _played.Set(device, begins ? _played.Alarm(device.PadRight(120, '€')) : null));
                times.AddRange(wave.Select(_ => _played.Time.Elapsed));
                _played.Pass(secondsApart);
            }

            _played.Pass(60);
        }

        var told = _played.Delivered.SelectMany(static one => Enumerable.Repeat(one.At, one.Message.Count)).ToList();
        Assert.Equal((1000, 2000), (_played.Alarms, told.Count));
        Assert.All(told.Zip(times), static pair => Assert.InRange((pair.First - pair.Second).TotalSeconds, 0, 60));
        Assert.Contains(_played.Delivered, static one => one.Text.EndsWith("1000 alarms are on now.", StringComparison.Ordinal));
        AssertWithinLimits();
    }

    [Fact]
    public async Task A_day_of_alarms_stays_within_the_limits_also_with_restarts()
    {
        for (var turn = 0; turn < 720; turn++)
        {
            _played.Raise($"d{turn}");
            _played.Set($"d{turn}", null);
            _played.Pass(120);
            await (turn % 100 == 0 ? _played.StartAsync() : Task.CompletedTask);
        }

        _played.Pass(600);
        Assert.Equal(720, _played.Alarms);
        AssertWithinLimits();
    }

    [Fact]
    public void A_summary_has_the_count_the_first_names_and_the_one_alarm_of_another_kind()
    {
        for (var number = 1; number <= 150; number++)
        {
            _played.Raise($"d{number}", number == 77 ? "limit" : "silent");
        }

        Assert.Equal(150, _played.Status.Waiting);
        _played.Pass(1);

        var first = string.Concat(Enumerable.Range(1, 7).Select(static number => $"d{number}: silent\n"));
        Assert.Equal(
            $"gw-1: 150 new alarms\n{first}d77: limit\n142 more are not listed. 150 alarms are on now.",
            Assert.Single(_played.Delivered).Text
        );
        Assert.Equal("accepted; 150 arrived in summaries", _played.Status.Text);
    }

    [Fact]
    public void The_last_alarms_of_a_storm_join_its_summary()
    {
        Enumerable.Range(0, 103).ToList().ForEach(number => _played.Raise($"d{number}"));
        _played.Pass(10);

        Assert.Equal(["gw-1: 103 new alarms"], _played.Heads);
    }

    [Fact]
    public async Task A_program_gets_fifty_alarms_one_by_one()
    {
        var played = new PlayedDelivery(_state, format: "json");
        await played.StartAsync();
        Enumerable.Range(0, 50).ToList().ForEach(number => played.Raise($"d{number}"));
        played.Pass(70);

        Assert.Equal(Enumerable.Range(0, 50).Select(static number => $"d{number}: silent"), played.Heads);
    }

    // 60 requests at once and then one in 5 s, 250 messages a day, 4096 bytes.
    private void AssertWithinLimits()
    {
        var left = 60.0;
        var last = TimeSpan.Zero;
        foreach (var (at, _, text) in _played.Delivered)
        {
            left = Math.Min(60, left + ((at - last).TotalSeconds / 5)) - 1;
            last = at;
            Assert.InRange(left, 0, 60);
            Assert.InRange(Encoding.UTF8.GetByteCount(text), 1, 4095);
        }

        Assert.InRange(_played.Delivered.Count, 1, 250);
    }
}
