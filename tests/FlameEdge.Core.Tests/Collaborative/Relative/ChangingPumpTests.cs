using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Tests.Live;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>Recorded pumps in their first minutes, which change between two flows within a window, or slowly.</summary>
[Trait("group", "all")]
[Trait("Category", "Golden")]
public sealed class ChangingPumpTests
{
    private const int Samples = 4;
    private const int Sensors = 8;
    private const int Never = 999;
    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(Samples);
    private static readonly string[] s_fields = [.. Enumerable.Range(0, 2 * Sensors).Select(static value => $"v{value}")];

    [Fact]
    public async Task A_second_mode_with_its_changes_hardly_delays_the_warning()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var steady = await DelaysAsync(changeSeconds: null);

        foreach (var seconds in new[] { 1, 12 })
        {
            var delays = await DelaysAsync(seconds);
            var asSoon = steady.Zip(delays).Count(static pair => pair.First < Never && pair.Second <= pair.First + 20);
            Assert.True(delays.Min() > 0 && asSoon >= 0.6 * delays.Count, $"{string.Join(' ', delays)} against {string.Join(' ', steady)}");
        }
    }

    [Theory]
    [InlineData(0, 0.8, 1)]
    [InlineData(-60, 0, 0.2)]
    public async Task Most_marks_on_the_fault_are_lent_and_few_on_a_healthy_time(int start, double least, double most)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        List<int> lent = [];

        foreach (var file in Directory.GetFiles(SharedData.Path("data", "skab", "valve1"), "*.csv"))
        {
            lent.Add(await new Pump(0, file, changeSeconds: null).LabelAsync(start, 35, isOkBefore: false) ? 1 : 0);
        }

        Assert.InRange(lent.Average(), least, most);
    }

    // The seconds from the start of each pump's fault to its alarm. They are negative for a false alarm.
    private static async Task<List<int>> DelaysAsync(int? changeSeconds)
    {
        var files = Directory.GetFiles(SharedData.Path("data", "skab", "valve1"), "*.csv").Order(StringComparer.Ordinal).ToList();
        var helper = new Pump(0, files[^1], changeSeconds);
        await helper.LabelAsync(0, 50, isOkBefore: true);
        List<int> delays = [];
        foreach (var (number, file) in files[..^1].Index())
        {
            delays.Add(await new Pump(number + 1, file, changeSeconds).UntilAlarmAsync(helper));
        }

        return delays;
    }

    private static double[][] Read(string file, int count) =>
        [
            .. File.ReadLines(file)
                .Skip(1)
                .Take(count)
                .Select(static line =>
                    line.Split(';')[1..].Select(static cell => double.Parse(cell, CultureInfo.InvariantCulture)).ToArray()
                ),
        ];

    private static float[] WindowOf(double[][] rows) =>
        [
            .. from sensor in Enumerable.Range(0, Sensors)
            let mean = rows.Average(row => row[sensor])
            from value in new[] { mean, Math.Sqrt(rows.Average(row => Math.Pow(row[sensor] - mean, 2))) }
            select (float)value,
        ];

    private sealed class Pump
    {
        private readonly PlayedRun _played = new(
            new() { Dataset = "plant", Model = "plant" },
            new()
            {
                Name = "plant",
                Fields = [.. s_fields],
                Features = ["mean"],
                DeviceLevel = 1,
                Classes = [.. TestSite.Classes],
            }
        );
        private readonly TestSite _site;
        private readonly float[][] _windows;
        private readonly int _healthy;

        // With changes, the pump has the high flow of another record for 50 of each 150 s.
        public Pump(int number, string file, int? changeSeconds)
        {
            var rows = Read(file, 1000);
            var high = Read(SharedData.Path("data", "skab", "anomaly-free", "anomaly-free.csv"), 3000)[^rows.Length..];
            var fault = Array.FindIndex(rows, static row => row[Sensors] > 0);
            for (var at = 0; at < fault / 150 * 150 && changeSeconds is { } seconds; at++)
            {
                var share = Math.Clamp((25.0 - Math.Abs((at % 150) - 124)) / seconds, 0, 1);
                rows[at] = [.. rows[at].Zip(high[at], (low, other) => low + (share * (other - low)))];
            }

            _healthy = fault / Samples;
            _windows = [.. rows.Take(fault + 200).Chunk(Samples).Select(WindowOf)];
            _site = new(number, time: _played.Time, fields: s_fields);
            _played.Learner = _site.Rows;
        }

        // The start counts from the first window of the fault. Returns true if the site lends the class.
        public async Task<bool> LabelAsync(int start, int length, bool isOkBefore)
        {
            var from = _played.Time.GetUtcNow() + ((_healthy + start) * s_window);
            foreach (var window in _windows.Take(_healthy + start + length))
            {
                await PlayAsync(window);
            }

            var before = isOkBefore ? ",\"before\":\"ok\"" : string.Empty;
            Assert.Null(_played.Monitor.Requests.Answer(TestSite.Device, $$"""{"from":"{{from:O}}","class":"leak"{{before}}}"""));
            await _played.PlayAsync(s_window, s_window);
            _site.Rows.Learn(await new AnswerRows(_played.State, "plant", _played.Monitor.Terms.Form).AllAsync(CancellationToken.None));
            _site.Work();
            return _site.Site.Known(40, _site.Rows.AgentOf)[1].CanHelp == true;
        }

        public async Task<int> UntilAlarmAsync(Pump helper)
        {
            _site.Borrow(helper._site);
            foreach (var (at, window) in _windows.Index())
            {
                await PlayAsync(window);
                if (_played.Board.Retained.ContainsKey((TestSite.Device, LiveKind.Alarm)))
                {
                    return (at + 1 - _healthy) * Samples;
                }
            }

            return Never;
        }

        private async Task PlayAsync(float[] window)
        {
            _site.Rows.See(TestSite.Device, window);
            await _played.PlayAsync(s_window, s_window, (TestSite.Device, () => window));
            _site.Work();
        }
    }
}
