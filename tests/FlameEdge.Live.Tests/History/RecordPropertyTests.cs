using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.History;

/// <summary>Whatever happens to sensors and agent, a reply's least and greatest value enclose what was sent, and err little.</summary>
public sealed class RecordPropertyTests
{
    private static readonly string[][] s_fields =
    [
        ["heat", "amps"],
        ["amps", "heat"],
        ["heat"],
        ["amps"],
    ];

    private static readonly int[] s_steps = [1, 10, 20];
    private static readonly int[] s_clocksAhead = [0, 45, -3600, -826_000_000];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 12)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Readings_restarts_backlogs_and_changes_of_fields_lose_no_extreme(int seed)
    {
        var random = new Random(seed);
        var pump = new RecordedPump(s_fields[0]);

        // The readings cross midnight, when the hourly figures are stored.
        pump.Agent.Time.Advance(TimeSpan.FromHours(22.5));
        var start = pump.Now;
        var sent = await PlayAsync(pump, random, s_steps[seed % s_steps.Length], s_clocksAhead[seed % s_clocksAhead.Length]);
        await pump.Agent.ChangeAsync(RecordedPump.Dataset(s_fields[0]));
        await (seed % 2 == 0 ? pump.RestartAsync() : Task.CompletedTask);

        var minutes = (int)(pump.Now - start).TotalMinutes;
        for (var trial = 0; trial < 20; trial++)
        {
            var from = start.AddSeconds(random.Next(minutes * 60 - 60));
            var to = from.AddSeconds(random.Next(1, (int)(pump.Now - from).TotalSeconds));
            foreach (var field in s_fields[0])
            {
                var words = $"{(to - from).TotalSeconds}s until {RecordedPump.TextOf(to)}";
                Check(await pump.ChartAsync(words, field), sent.FindAll(one => one.Field == field), from, to, TimeSpan.FromMinutes(1));
            }
        }

        await pump.Agent.PlayAsync(TimeSpan.FromDays(9), TimeSpan.FromHours(12));
        foreach (var field in s_fields[0])
        {
            Check(await pump.ChartAsync("12d hourly", field), sent.FindAll(one => one.Field == field), start, pump.Now, TimeSpan.Zero);
        }
    }

    [Fact]
    public void A_part_keeps_its_windows_exactly_and_its_ends_within_a_hundredth_however_often_it_is_rewritten()
    {
        var random = new Random(1);
        for (var trial = 0; trial < 500; trial++)
        {
            var size = Math.Pow(10, random.Next(-30, 30));
            var level = size * random.Next(-3, 3) * Math.Pow(10, random.Next(7));
            List<HistoryRow> sent = [];
            List<HistoryRow> stored = [];
            for (var minute = 0; minute < HistoryPart.Minutes; minute++)
            {
                HistoryRow[] windows = [.. Enumerable.Range(0, 4).Select(_ => Window(minute))];
                sent.Add(windows[0] with { Spread = RowSum.Of(windows) });
                stored = HistoryPart.Read(HistoryPart.Write("0123456789abcdef", 0, [.. stored, sent[^1]], 1))!.RowsOf(1, withSpread: true);
            }

            Assert.Equal(sent.Select(static row => (row.Time, row.Values[0])), stored.Select(static row => (row.Time, row.Values[0])));
            var room =
                (
                    (double)sent.Max(static row => row.Spread!.Highs[0])
                    - sent.Select(static row => row.Spread!.Lows[0]).Where(float.IsFinite).Min()
                ) / 100;
            foreach (
                var (truth, read) in sent.Zip(stored, static (one, other) => (one.Spread!, other.Spread!))
                    .Where(static pair => !float.IsNaN(pair.Item1.Means[0]))
            )
            {
                var own = ((double)truth.Highs[0] - truth.Lows[0]) * 0.07;
                Assert.InRange(read.Lows[0], truth.Lows[0] - Math.Min(room, own), truth.Lows[0]);
                Assert.InRange(read.Highs[0], truth.Highs[0], truth.Highs[0] + Math.Min(room, own));
                Assert.InRange(read.Means[0], read.Lows[0], read.Highs[0]);
            }

            HistoryRow Window(int minute) =>
                new(
                    DateTimeOffset.UnixEpoch.AddMinutes(minute),
                    [
                        random.Next(8) == 0
                            ? float.NaN
                            : (float)(level + (size * random.NextDouble() * (random.Next(30) == 0 ? 1e6 : 1 + minute))),
                    ],
                    IsUnusual: false
                );
        }
    }

    // A reply may reach into the minutes at its ends.
    private static void Check(
        List<(DateTimeOffset Time, float Low, float Mean, float High)> chart,
        List<(DateTimeOffset Time, string Field, float Value)> sent,
        DateTimeOffset from,
        DateTimeOffset to,
        TimeSpan step
    )
    {
        if (Within(from, to.AddTicks(-1)) is not [_, ..] inside)
        {
            return;
        }

        var near = Within(from - step, to + step);
        var ofParts = Within(from.AddMinutes(-HistoryPart.Minutes), to.AddMinutes(HistoryPart.Minutes));

        // An hourly figure adds up to 0.4 % of its day's range.
        var room = (ofParts.Max() - ofParts.Min()) * (step == TimeSpan.Zero ? 0.012 : 0.01);
        room = Math.Min(room, (near.Max() - near.Min()) * 0.07);
        Assert.InRange(chart.Min(static row => row.Low), near.Min() - room, inside.Min());
        Assert.InRange(chart.Max(static row => row.High), inside.Max(), near.Max() + room);

        List<float> Within(DateTimeOffset first, DateTimeOffset last) =>
            [.. sent.Where(one => one.Time >= first && one.Time <= last).Select(static one => one.Value)];
    }

    private static async Task<List<(DateTimeOffset Time, string Field, float Value)>> PlayAsync(
        RecordedPump pump,
        Random random,
        int seconds,
        int ahead
    )
    {
        List<(DateTimeOffset Time, string Field, float Value)> sent = [];
        var step = TimeSpan.FromSeconds(seconds);
        var fields = s_fields[0];
        for (var stretch = 0; stretch < 14; stretch++)
        {
            await pump.Agent.PlayAsync(step * random.Next(15, 60), step, () => Send(pump.Now));
            switch (random.Next(3))
            {
                case 0:
                    await pump.RestartAsync();
                    break;
                case 1:
                    fields = random.GetItems(s_fields, 1)[0];
                    await pump.Agent.ChangeAsync(RecordedPump.Dataset(fields));
                    break;
                default:
                    // The sensor was cut off, and delivers what it has kept.
                    var cut = pump.Now;
                    var count = random.Next(80 / seconds, 100);
                    await pump.Agent.PlayAsync(step * count, step);
                    Enumerable.Range(1, count).ToList().ForEach(kept => Send(cut + (step * kept)));
                    break;
            }
        }

        await pump.Agent.PlayAsync(TimeSpan.FromMinutes(2), step);
        return sent;

        void Send(DateTimeOffset time)
        {
            var heat = (float)(40 + random.NextDouble() + (random.Next(50) == 0 ? random.Next(-30, 50) : 0));
            var amps = (float)(10 + random.NextDouble() + (random.Next(50) == 0 ? random.Next(-5, 5) : 0));
            heat = random.Next(200) == 0 ? random.GetItems([5000, 1e9f], 1)[0] : heat;
            pump.Send(time.AddSeconds(ahead), heat, amps);
            sent.AddRange(fields.Select(field => (time, field, field == "heat" ? heat : amps)));
        }
    }
}
