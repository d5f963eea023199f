using System.Reflection;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>A dataset that cannot see its devices reports that, and one that can does not.</summary>
public sealed class BlindDatasetTests
{
    private const string Pumps = "'filter':'pump/+','deviceLevel':1,'fields':['bar'],'window':{'samples':1},'features':['mean']";
    private const int Places = 256;
    private const string FewPumps = Pumps + ",'maxDevices':256";
    private const string Good = "{'bar':2}";

    [Fact]
    public void A_device_beyond_the_limit_impairs_the_dataset_until_it_gets_the_place_of_a_forgotten_one()
    {
        var played = Full(isWatched: true);

        played.Send("pump/extra", Good);
        played.Send("pump/0", Good);
        Assert.Contains("more than 256 devices", Assert.Single(played.Impairments), StringComparison.Ordinal);

        played.Known.Remove("7");
        played.Send("pump/extra", Good);

        Assert.Equal((null, "too many devices 1", 258), (played.Impairments[1], played.Dropped, played.Windows.Count));
        Assert.EndsWith("its messages are used again.", played.Log[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_monitor_that_is_full_after_a_restart_impairs_the_dataset_too()
    {
        var played = new PlayedIntake(FewPumps);
        played.Known.UnionWith(Enumerable.Range(0, Places).Select(static device => $"{device}"));

        played.Send("pump/extra", Good);
        Assert.Equal(("too many devices 1", 1), (played.Dropped, played.Impairments.Count));

        played.Pass(26 * 3600);
        Assert.Null(played.Impairments[1]);
    }

    [Fact]
    public void Without_a_monitor_the_place_of_a_long_silent_device_is_free()
    {
        var played = Full(isWatched: false);

        played.Pass(24 * 3600);
        played.Send("pump/extra", Good);
        played.Pass(2 * 3600);
        played.Send("pump/extra", Good);

        Assert.Equal(("too many devices 1", 257, null), (played.Dropped, played.Intake.Windows, played.Intake.Health.Impairment));
    }

    [Fact]
    public void Mostly_dropped_messages_impair_once_while_their_share_is_near_a_half()
    {
        var played = new PlayedIntake(Pumps);

        Play(played, 100, bad: 0);
        foreach (var bad in new[] { 7, 4, 6, 4, 7 })
        {
            Play(played, 100, bad);
        }

        Assert.Equal("most recent messages are dropped, the last as 'malformed'", Assert.Single(played.Impairments));

        Play(played, 50, bad: 0);
        Assert.Equal((2, null), (played.Impairments.Count, played.Impairments[1]));
    }

    [Fact]
    public void Other_kinds_of_devices_and_of_messages_do_not_impair_a_working_dataset()
    {
        var played = new PlayedIntake(Pumps);

        for (var turn = 0; turn < 30; turn++)
        {
            played.Send("pump/a", Good);
            played.Send("pump/a", "{'rssi':-60}");
            played.Send("pump/a", "{'uptime':5}");
            played.Send("pump/lamp", "{'brightness':80}");
            played.Send("pump/bridge", "started");
        }

        Assert.Empty(played.Impairments);
        Assert.Equal((0, 60), (played.Intake.Health.DroppedPercent, played.Intake.Drops.ByReason["other device"]));
        Assert.Equal(["a"], played.Known);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Only_other_kinds_of_devices_impair_a_dataset_that_has_never_worked(bool hasWorked, bool isImpaired)
    {
        var played = new PlayedIntake(Pumps);
        played.Known.UnionWith(hasWorked ? ["hourly"] : []);

        for (var message = 0; message < 25; message++)
        {
            played.Send("pump/a", "{'pressure':2}");
        }

        Assert.Equal(isImpaired, played.Intake.Health.Impairment is not null);
    }

    [Theory]
    [InlineData("{'t':1,'bar':'n.c.'}")]
    [InlineData("{'t':'noon','bar':2}")]
    public void A_device_that_has_the_fields_but_never_a_reading_is_not_of_another_kind(string message)
    {
        var played = new PlayedIntake($"{Pumps},'timeField':'t'");
        played.Send("pump/a", "{'t':1,'bar':2}");

        Enumerable.Range(0, 20).ToList().ForEach(_ => played.Send("pump/b", message));

        Assert.Equal(("malformed 20", 1), (played.Dropped, played.Impairments.Count));
    }

    [Fact]
    public void A_wrong_rate_makes_every_message_a_gap_and_impairs()
    {
        var played = new PlayedIntake("'filter':'s','fields':['v'],'timeField':'t','rateHz':100,'window':{'samples':50}");

        for (var second = 0; second < 30; second++)
        {
            played.Send(second * 1000, second);
        }

        // They came at once, so the last two wait 5 s for a third that confirms their times.
        played.Pass(6);

        Assert.Equal("gap 29", played.Dropped);
        Assert.EndsWith("'gap'", Assert.Single(played.Impairments), StringComparison.Ordinal);
    }

    [Fact]
    public void The_allowance_holds_a_minute_and_fills_at_its_rate()
    {
        var played = new PlayedIntake($"{Pumps},'maximumRate':2");

        Enumerable.Range(0, 125).ToList().ForEach(_ => played.Send("pump/a", Good));
        played.Pass(3);
        Enumerable.Range(0, 10).ToList().ForEach(_ => played.Send("pump/a", Good));

        Assert.Equal((126, "too many 9"), (played.Windows.Count, played.Dropped));
    }

    [Fact]
    public void A_dataset_without_a_row_reports_what_it_waits_for()
    {
        var played = new PlayedIntake(
            "'filter':'s','fields':['v'],'timeField':'t','timeUnitSeconds':60,'window':{'samples':4},"
                + "'label':{'field':'v'},'ahead':'2h','lags':['4h']"
        );

        played.Send(0, 1);
        Assert.Equal("the first window has 1 of 4 samples", played.Intake.Waiting);

        Enumerable.Range(1, 39).ToList().ForEach(step => played.Send(5 * step, step));
        Assert.Equal("it has seen 3 h of the 6 h that 'ahead' and 'lags' need", played.Intake.Waiting);

        Enumerable.Range(40, 36).ToList().ForEach(step => played.Send(5 * step, step));
        Assert.Equal((1, null), (played.Rows.Count, played.Intake.Waiting));
    }

    [Fact]
    public async Task A_program_that_passes_no_window_is_refused()
    {
        await using var collector = new TelemetryCollector(new TestFeed(), new MemoryStateStore(), new TestClock(), static _ => { });

        var error = await Assert.ThrowsAsync<ArgumentException>(() =>
            collector.ApplyAsync(
                [
                    new()
                    {
                        Name = "bare",
                        Filter = "a",
                        Fields = ["x"],
                    },
                ],
                TestContext.Current.CancellationToken
            )
        );

        Assert.StartsWith("telemetry 'bare' has no valid 'window': give samples, or seconds", error.Message, StringComparison.Ordinal);
        Assert.False(collector.Has(new("bare")));
    }

    [Fact]
    public void Every_reason_has_an_explanation_for_doctor_and_a_line_in_the_manual()
    {
        var declared = typeof(DropReason)
            .GetProperties(BindingFlags.Public | BindingFlags.Static)
            .Select(static property => property.GetValue(null))
            .OfType<DropReason>();
        var manual = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "telemetry.md"));

        Assert.Equal(DropReason.All, declared);
        Assert.All(DropReason.All, reason =>
        {
            Assert.InRange(reason.Explanation.Length, 30, 110);
            Assert.Same(reason, DropReason.Of($"{reason.Name} field"));
            Assert.Contains($"| `{reason.Name}`", manual, StringComparison.Ordinal);
        });
    }

    private static PlayedIntake Full(bool isWatched)
    {
        var played = new PlayedIntake(FewPumps, isWatched);
        Enumerable.Range(0, Places).ToList().ForEach(device => played.Send($"pump/{device}", Good));
        return played;
    }

    // A message each 10 s, of which so many in ten are damaged.
    private static void Play(PlayedIntake played, int messages, int bad)
    {
        for (var message = 0; message < messages; message++)
        {
            played.Send("pump/a", message % 10 < bad ? "{'bar':" : Good);
            played.Pass(10);
        }
    }
}
