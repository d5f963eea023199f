using System.Text;
using FlameEdge.Models;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Resuming;

/// <summary>Open windows, last values, counters and the memory of repeats after a restart.</summary>
public sealed class RestartedIntakeTests
{
    private const double Start = 1_800_000_000;
    private const string Mean = "'filter':'s','fields':['v'],'features':['mean']";
    private const string Three = Mean + ",'window':{'samples':3}";
    private const string Timed = Mean + ",'timeField':'t','window':{'samples':1}";
    private const string Meter = Mean + ",'counters':['v'],'window':{'samples':1}";

    [Theory]
    [InlineData("'window':{'samples':7}")]
    [InlineData("'window':{'samples':7,'step':2},'timeField':'t','rateHz':0.1")]
    [InlineData("'window':{'seconds':95,'step':30}")]
    [InlineData("'window':{'seconds':95},'timeField':'t','counters':['w']")]
    [InlineData("'window':{'samples':5},'counters':['w']")]
    [InlineData("'window':{'samples':4},'classes':['a','b'],'label':{'field':'c'}")]
    public async Task Restarts_between_any_two_messages_change_no_window(string keys)
    {
        keys += ",'filter':'s/+','deviceLevel':1,'fields':['v','w'],'features':['mean','max']";
        var calm = new PlayedIntake(keys);
        var disturbed = new PlayedIntake(keys);
        var random = new PortableRandom(7);
        for (var step = 0; step < 200; step++)
        {
            var value = random.Below(3) == 0 ? string.Empty : $"'v':{random.Below(100)},";
            var text = $"{{'t':{(long)Start + (10 * step)},{value}'w':{step * step},'c':'{"ab"[step / 13 % 2]}'}}";
            foreach (var played in new[] { calm, disturbed })
            {
                played.Send("s/one", text);
                played.Send("s/two", text);
            }

            calm.Pass(10);
            await (random.Below(3) == 0 ? disturbed.RestartAsync(10) : Task.CompletedTask);
            disturbed.Pass((calm.Clock.Elapsed - disturbed.Clock.Elapsed).TotalSeconds);
        }

        Assert.InRange(calm.Windows.Count, 40, 200);
        Assert.Equal(calm.Windows, disturbed.Windows);
        Assert.Equal(calm.Rows.Select(static row => row.Label), disturbed.Rows.Select(static row => row.Label));
    }

    [Fact]
    public async Task A_value_on_a_topic_of_its_own_waits_for_the_other_across_a_restart()
    {
        var played = new PlayedIntake("'topics':{'v':'a','w':'b'},'fields':['v','w'],'features':['mean'],'window':{'samples':1}");
        played.Send("a", "4");

        await played.RestartAsync(30);
        played.Send("a", "4", isRetained: true);
        played.Send("b", "9");

        Assert.Equal([4f, 9f], Assert.Single(played.Windows));
        Assert.Equal("repeated 1", played.Dropped);
    }

    [Theory]
    [InlineData(true, 700)]
    [InlineData(false, 16)]
    public async Task Readings_that_are_repeated_after_a_restart_count_once(bool isOrderly, int repeated)
    {
        var played = new PlayedIntake(Timed);
        Enumerable.Range(0, 700).ToList().ForEach(second => played.Send(Start + second, second));
        played.Pass(60);

        await (isOrderly ? played.StopAsync() : played.SaveAsync());
        await played.StartAsync();
        Enumerable.Range(700 - repeated, repeated + 1).ToList().ForEach(second => played.Send(Start + second, second));

        Assert.Equal(($"repeated {repeated}", 701), (played.Dropped, played.Windows.Count));
    }

    [Fact]
    public async Task A_gap_ends_a_stored_window_and_is_no_fault_of_the_sensor()
    {
        var played = new PlayedIntake(Mean + ",'timeField':'t','rateHz':1,'window':{'samples':50}");
        Enumerable.Range(0, 40).ToList().ForEach(second => played.Send(Start + second, 1000));

        await played.RestartAsync(60);
        Enumerable.Range(100, 50).ToList().ForEach(second => played.Send(Start + second, 2));

        Assert.Equal([2f], played.Firsts);
        Assert.Equal("gap 40", played.Dropped);
        Assert.Empty(played.Log);
        Assert.Empty(played.Impairments);
    }

    [Theory]
    [InlineData(26 * 3600, Three, "they are 26 h old")]
    [InlineData(1, Three + ",'maximumRate':50", "its settings have changed")]
    public async Task An_old_window_and_one_of_other_settings_are_dropped_with_one_line(double away, string keys, string why)
    {
        var played = new PlayedIntake(Three);
        played.Send(0, 1000);
        played.Send(0, 1000);

        await played.RestartAsync(away, keys);
        await played.RestartAsync();
        Array.ForEach([1, 2, 3], value => played.Send(0, value));

        Assert.Equal([2f], played.Firsts);
        Assert.Equal([$"telemetry 'test': 2 stored readings of incomplete windows are dropped, because {why}."], played.Log);
    }

    [Theory]
    [InlineData("good", 2f)]
    [InlineData("bad", 4f)]
    public async Task A_stored_window_continues_only_under_its_own_class(string label, float mean)
    {
        var played = new PlayedIntake(Three + ",'classes':['good','bad'],'label':{'topic':'l'}");
        played.Send("l", "good");
        played.Send(0, 1);
        played.Send(0, 2);

        await played.RestartAsync(5);
        played.Send("l", label, isRetained: true);
        Array.ForEach([3, 4, 5], value => played.Send(0, value));

        Assert.Equal([mean], Assert.Single(played.Rows).Features);
    }

    [Fact]
    public async Task A_counter_has_a_rate_over_the_time_in_which_the_agent_was_away()
    {
        var played = new PlayedIntake(Meter);
        played.Send(0, 100);

        await played.RestartAsync(1800);
        played.Send(0, 103);

        Assert.Equal([6f], played.Firsts);
    }

    [Theory]
    [InlineData(-86_400)]
    [InlineData(20)]
    public async Task A_counter_has_no_false_rate_after_a_reboot_with_an_old_date(double dateSeconds)
    {
        var played = new PlayedIntake(Meter);
        played.Send(0, 100);
        await played.StopAsync();

        var clock = new RebootedClock(played.Clock.GetUtcNow().AddSeconds(dateSeconds));
        await played.StartAsync(clock: clock);
        clock.Advance(TimeSpan.FromSeconds(10));
        played.Send(0, 150);
        clock.Advance(TimeSpan.FromHours(1));
        played.Send(0, 152);

        Assert.Equal([2f], played.Firsts);
    }

    [Fact]
    public async Task Milliseconds_since_a_device_started_stay_milliseconds()
    {
        var played = new PlayedIntake(Mean + ",'timeField':'t','window':{'seconds':40}");
        played.Send(899_990_000, 1);
        played.Send(900_000_000, 2);

        await played.RestartAsync(10);
        Array.ForEach([1, 2, 3], step => played.Send(900_000_000 + (step * 10_000), step + 2));

        Assert.Equal([2.5f], played.Firsts);
    }

    [Fact]
    public async Task Damaged_bytes_cost_the_open_window_and_nothing_else()
    {
        var random = new PortableRandom(3);
        for (var turn = 0; turn < 200; turn++)
        {
            var played = new PlayedIntake(Three);
            played.Send(0, 1000);
            await played.StopAsync();
            var (key, json) = Assert.Single(await StoredAsync(played));
            var at = random.Below(json.Length - 8);
            byte[] damaged = (turn % 4) switch
            {
                0 => json[..at],
                1 => [.. json[..at], (byte)(json[at] ^ (1 << random.Below(4))), .. json[(at + 1)..]],
                2 => [.. json[..at], .. json[(at + 4)..]],
                _ => Encoding.UTF8.GetBytes(turn % 8 == 3 ? "null" : "{}"),
            };
            await played.State.CommitAsync([new(PacedDocument.Collection, key, damaged)], TestContext.Current.CancellationToken);

            await played.StartAsync();
            Array.ForEach([1, 2, 3], value => played.Send(0, value));

            Assert.Equal([2f], played.Firsts);
            Assert.Contains("cannot be read", Assert.Single(played.Log), StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Many_large_windows_are_stored_seldom_and_the_small_ones_first()
    {
        var played = new PlayedIntake("'filter':'+','deviceLevel':0,'fields':['v'],'features':['mean'],'window':{'samples':4000}");
        var many = $"{{'v':[{string.Join(',', Enumerable.Repeat(1, 3999))}]}}";
        Enumerable.Range(0, 255).ToList().ForEach(device => played.Send($"{device}", many));
        var written = 0L;
        var last = Array.Empty<byte>();
        for (var minute = 0; minute < 120; minute++)
        {
            played.Send("small", "{'v':1}");
            played.Pass(60);
            await played.SaveAsync();
            var json = Assert.Single(await StoredAsync(played)).Value;
            written = written + (json.SequenceEqual(last) ? 0 : json.Length);
            last = json;
        }

        Assert.InRange(written - last.Length, last.Length, 120 * (32 << 10));
        await played.RestartAsync();
        Assert.InRange(Assert.Single(await StoredAsync(played)).Value.Length, 4 << 20, 6 << 20);
        played.Send("small", $"{{'v':[{string.Join(',', Enumerable.Repeat(1, 4000 - 120))}]}}");
        Assert.Single(played.Windows);
    }

    private static async Task<IReadOnlyList<KeyValuePair<string, byte[]>>> StoredAsync(PlayedIntake played) =>
        await played.State.ListAsync(PacedDocument.Collection, TestContext.Current.CancellationToken);
}
