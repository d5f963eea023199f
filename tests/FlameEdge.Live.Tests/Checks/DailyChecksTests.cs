using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Parameters;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Checks;

public sealed class DailyChecksTests
{
    private static readonly TimeSpan s_step = TimeSpan.FromHours(1);
    private static readonly string[] s_names = ["a mean", "a std", "b mean", "b std"];
    private static readonly Check[] s_daily = [Check.Stuck, Check.Relation, Check.Record, Check.Jump, Check.Clock];

    [Fact]
    public void The_inverse_is_the_one_worked_out_by_hand()
    {
        double[] matrix = [2, -1, 0, -1, 2, -1, 0, -1, 2];

        var inverse = Cholesky.Inverse(3, (i, j) => matrix[(3 * i) + j]);

        Assert.Equal([3, 2, 1, 2, 4, 2, 1, 2, 3], inverse.Select(static number => Math.Round(4 * number, 9)));
    }

    // With one day at 1: exp(0.2 u) * 2, where u = -ln(-ln(20/21)) + ln(ln 2) = 2.6537.
    // At 0.1 a week u is 4.9782, and the tail adds 3.9133.
    [Theory]
    [InlineData(1, 3.400)]
    [InlineData(0.1, 11.839)]
    public void A_first_limit_is_the_one_worked_out_by_hand(double falseAlarms, double limit) =>
        Assert.Equal(limit, LimitRule.Band.Of([0], 1, falseAlarms), tolerance: 0.002);

    [Fact]
    public void Breaks_and_bursts_do_not_change_the_step()
    {
        var pace = new WindowPace();
        double[] seconds = [0, 60, 60, 60.01, 120, 180, 5000, 5061];

        var passed = seconds.Select(second => pace.Note(TimeSpan.FromSeconds(second)).TotalSeconds).ToList();

        Assert.Equal([0, 60, 0, 0, 60, 60, 60, 61], passed);
        Assert.Equal(60, pace.Step.TotalSeconds);
    }

    // The level rises from 50 by 1 a day, so the middle days of the first and the last week have 53 and 74.
    [Fact]
    public void A_drift_is_found_in_the_working_hours_although_each_day_lacks_an_hour()
    {
        var hours = new PastHours(1);
        var drift = new SteadyDrift(["a mean"], hours);
        hours.Open();
        for (var hour = 0; hour < PastHours.Weeks * PastHours.Week; hour++)
        {
            hours[0, 0] = (hour % 24) switch
            {
                5 => float.NaN,
                < 12 => 50 + (hour / 24),
                _ => 10,
            };
            drift.Note([hour % 2]);
            hours.MoveTo(hour + 1);
        }

        drift.BeginHour(default);

        var found = Assert.Single(drift.Findings());
        Assert.Equal((74, 53), (found.Is, found.Expected));
    }

    [Fact]
    public void Checks_that_are_stored_and_read_give_the_same_scores()
    {
        var settings = new DetectorSettings { RaiseAfter = TimeSpan.Zero };
        var kept = DailyChecks.Of(settings, s_names, "1");
        Play(kept, 0, 24 * 8);

        for (var hour = 24 * 8; hour < 24 * 9; hour++)
        {
            var read = DailyChecks.Of(settings, s_names, "1", kept.Save());
            Play(kept, hour, hour + 1);
            Play(read, hour, hour + 1);
            Assert.All(s_daily, check => Assert.True(kept.OfLimit(check) >= 0));
            Assert.Equal(s_daily.Select(kept.OfLimit), s_daily.Select(read.OfLimit));
        }
    }

    [Fact]
    public void A_state_of_other_windows_is_learned_anew()
    {
        var checks = DailyChecks.Of(new(), s_names, "1");
        Play(checks, 0, 24 * 8);

        Assert.DoesNotContain(s_daily, DailyChecks.Of(new(), s_names, "20", checks.Save()).IsReady);
    }

    [Fact]
    public void No_damaged_state_stops_the_checks()
    {
        var checks = DailyChecks.Of(new(), s_names, "1");
        Play(checks, 0, 24 * 6);
        var state = checks.Save();
        var random = new PortableRandom(2);
        for (var trial = 0; trial < 600; trial++)
        {
            var isCut = trial % 6 == 0;
            var damaged = state[..(isCut ? random.Below(state.Length) : state.Length)];
            for (var changes = isCut ? 0 : 1 + random.Below(40); changes > 0; changes--)
            {
                damaged[random.Below(damaged.Length)] = (byte)random.Below(256);
            }

            var read = DailyChecks.Of(new(), s_names, "1", damaged);
            Assert.False(isCut && s_daily.Any(read.IsReady));
            Play(read, 24 * 6, (24 * 7) + 1);
            Assert.All(s_daily.SelectMany(read.Findings), static finding => Assert.Contains(finding.Value, s_names));
        }
    }

    // The release has learned 150 hours of a made pump, whose current follows the time of day in UTC.
    [Theory]
    [InlineData(6, 13.1f, false)]
    [InlineData(18, 13.1f, true)]
    public void What_the_third_release_has_learned_holds_in_any_time_zone(int hour, float current, bool isUnusual)
    {
        var path = Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.Live.Tests", "Checks", "checks-7779a861.bin");
        var settings = new DetectorSettings { Zone = TimeZoneInfo.FindSystemTimeZoneById("America/Chicago") };
        var checks = DailyChecks.Of(settings, ["oil mean", "current mean"], "|1", File.ReadAllBytes(path));
        var step = TimeSpan.FromHours(1);

        checks.Take([30 + (2 * current), current], [], new(150 * step, new(2026, 7, 1, hour, 0, 0, TimeSpan.Zero), step, step));

        Assert.All([Check.Stuck, Check.Relation, Check.Record, Check.Jump, Check.Clock], check => Assert.True(checks.IsReady(check)));
        Assert.Equal(isUnusual, checks.OfLimit(Check.Clock) > 1);
    }

    [Fact]
    public void A_window_allocates_nothing()
    {
        var dataset = new TelemetrySettings { Name = "d", Fields = [.. Enumerable.Range(0, 8).Select(static field => $"f{field}")] };
        var detectors = new DetectorEnsemble(MonitorRules.Of(new() { Dataset = "d" }, dataset), null, TimeSpan.Zero);
        var random = new PortableRandom(1);
        var rows = Enumerable.Range(0, 1000).Select(step => RowOf(TimeSpan.FromMinutes(10 * step), random)).ToList();
        rows[..900].ForEach(Take);
        detectors.Baseline.Fit(rows, TimeSpan.FromMinutes(9000));
        rows[900..950].ForEach(Take);
        var last = rows[950..];
        Action<HistoryRow> take = Take;

        var before = GC.GetAllocatedBytesForCurrentThread();
        last.ForEach(take);

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
        Assert.Equal(CheckSet.Names.Except(["week", "drift"]), detectors.Explainer.ReadyChecks);

        void Take(HistoryRow row)
        {
            detectors.Take(row.Values, [], row.Time - DateTimeOffset.UnixEpoch, row.Time);
            detectors.Tick(row.Time - DateTimeOffset.UnixEpoch);
        }
    }

    private static HistoryRow RowOf(TimeSpan age, PortableRandom random)
    {
        var load = random.Uniform(0, 10);
        return new(DateTimeOffset.UnixEpoch + age, [.. Enumerable.Range(0, 40).Select(_ => (float)(load + random.NextDouble()))], false);
    }

    private static void Play(DailyChecks checks, int fromHour, int toHour)
    {
        for (var hour = fromHour; hour < toHour; hour++)
        {
            var values = RowOf(hour * s_step, new((ulong)hour)).Values;
            checks.Take(
                values.AsSpan(0, s_names.Length),
                [],
                new(hour * s_step, DateTimeOffset.UnixEpoch + (hour * s_step), s_step, s_step)
            );
        }
    }
}
