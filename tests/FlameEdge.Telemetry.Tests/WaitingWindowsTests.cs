using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Windows whose measured value is their own time: a wrong row shows itself.</summary>
public sealed class WaitingWindowsTests
{
    private const double None = double.NaN;
    private readonly List<string> _dropped = [];

    [Fact]
    public void Without_ahead_a_window_has_its_own_value_which_is_no_feature()
    {
        var settings = Settings(ahead: null);

        var row = Assert.Single(Take(settings, [("a", 60)]));

        Assert.Equal<IEnumerable<double>?>([60], row.Values);
        Assert.Null(row.Last);
        Assert.Equal([-60], row.Features);
        Assert.Equal(["speed mean"], LearnedColumns.Of(settings).All.Select(static column => column.Input));
    }

    [Fact]
    public void With_ahead_the_label_is_the_value_so_much_later_and_older_ones_are_features()
    {
        var settings = Settings("3m", "1m", "2m");

        var rows = Take(settings, [.. Enumerable.Range(1, 8).Select(static minute => ("a", 60.0 * minute))]);

        // The first two windows have no value of two minutes before; the last three wait.
        // They have values.
        Assert.Equal([(180, 360), (240, 420), (300, 480)], rows.Select(static row => ((int)row.Features[0], (int)row.Values![0])));
        Assert.Equal<float[]>([180, -180, 120, 60], rows[0].Features);
        Assert.Equal<IEnumerable<double>?>([180], rows[0].Last);
        Assert.Equal(
            ["power mean", "speed mean", "power 1m before", "power 2m before"],
            LearnedColumns.Of(settings).All.Select(static column => column.Input)
        );
        Assert.Empty(_dropped);
    }

    [Fact]
    public void The_present_value_is_a_feature_though_the_windows_do_not_show_it()
    {
        var settings = Settings("1m");
        settings.Fields = ["speed"];

        Assert.Equal<float[]>([-60, 60], Take(settings, [("a", 60), ("a", 120)])[0].Features);
        Assert.Equal(["speed mean", "power"], LearnedColumns.Of(settings).All.Select(static column => column.Input));
    }

    [Theory]
    [InlineData(new double[] { 60, 120, 180, 238, 300 }, new double[] { 180, 238, 300 })]
    [InlineData(new double[] { 60, 120, 180, 600, 660, 720 }, new double[] { 180, 720 })]
    [InlineData(new double[] { 60, 120, 180, 60, 120, 180 }, new double[] { 180, 180 })]
    [InlineData(new double[] { 60, 120, None, 240 }, new double[] { 240 })]
    public void No_label_comes_from_beyond_a_gap_or_from_a_repeated_hour(double[] times, double[] labels)
    {
        // None stands for a window whose value is missing.
        var rows = Take(
            Settings("2m"),
            [.. times.Select(static (time, at) => ("a", double.IsNaN(time) ? 60.0 * (at + 1) : time))],
            missing: Array.FindIndex(times, double.IsNaN)
        );

        Assert.Equal(labels, rows.Select(static row => row.Values![0])); // They have values.
    }

    [Fact]
    public void Older_values_that_a_gap_took_are_counted_as_missing()
    {
        var rows = Take(Settings(null, "1m"), [.. new[] { 1, 2, 3, 4, 8, 9 }.Select(static minute => ("a", 60.0 * minute))]);

        Assert.Equal([120, 180, 240, 540], rows.Select(static row => row.Values![0])); // They have values.
        Assert.Equal(["no older value"], _dropped);
    }

    [Fact]
    public void A_row_knows_how_many_others_were_labelled_while_it_waited()
    {
        var rows = Take(
            Settings("2m"),
            [.. Enumerable.Range(1, 6).SelectMany(static minute => new[] { ("a", 60.0 * minute), ("b", (60.0 * minute) + 1) })]
        );

        Assert.Equal([0, 0, 0, 0, 4, 4, 4, 4], rows.Select(static (row, at) => at < 4 ? 0 : row.Waited));
    }

    [Fact]
    public void What_waits_is_bounded_and_the_oldest_get_their_labels()
    {
        var windows = WaitingWindows.MaxPerDevice + 904;
        var rows = Take(Settings("5000s"), [.. Enumerable.Range(0, 5003).Select(static second => ("a", (double)second))]);

        // They have values.
        Assert.Equal([(0, 5000), (1, 5001), (2, 5002)], rows.Select(static row => ((int)row.Features[0], (int)row.Values![0])));
        Assert.Equal(windows - WaitingWindows.MaxPerDevice, _dropped.Count(static reason => reason == "too far ahead"));
    }

    [Fact]
    public void The_windows_of_all_devices_share_one_memory_that_labels_free_again()
    {
        var settings = Settings("3000s");
        settings.Fields = [.. Enumerable.Range(0, 64).Select(static field => $"f{field}")];
        settings.Features = [.. WindowSpec.Statistics];
        var most = (int)(WaitingWindows.MaxBytes / WaitingWindows.BytesOf(settings));
        var windows = new WaitingWindows(settings, (reason, _, count) => _dropped.AddRange(Enumerable.Repeat(reason.Name, (int)count)));
        var features = new float[64 * 7];
        void Fill(int start) =>
            Enumerable
                .Range(start, 3000)
                .ToList()
                .ForEach(second => Array.ForEach(["a", "b", "c", "d"], device => windows.Take(device, second, [second], features)));

        Fill(0);
        Assert.InRange(12_000 - _dropped.Count, most - 10, most);

        // Each label makes room for one window.
        _dropped.Clear();
        Fill(3000);
        Assert.InRange(12_000 - _dropped.Count, most - 10, most);
        Assert.Equal("too far ahead", Assert.Single(_dropped.Distinct()));
    }

    private static TelemetrySettings Settings(string? ahead, params string[] lags) =>
        new()
        {
            Name = "rows",
            Filter = "a",
            Fields = ["power", "speed"],
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Label = new() { Field = "power" },
            Ahead = ahead,
            Lags = [.. lags],
        };

    private List<TelemetryRow> Take(TelemetrySettings settings, (string Device, double Seconds)[] arrivals, int missing = -1)
    {
        var windows = new WaitingWindows(settings, (reason, _, count) => _dropped.AddRange(Enumerable.Repeat(reason.Name, (int)count)));
        return
        [
            .. arrivals.SelectMany(
                (arrival, at) =>
                    windows
                        .Take(
                            arrival.Device,
                            arrival.Seconds,
                            [at == missing ? None : arrival.Seconds],
                            settings.Fields.Count == 1 ? [(float)-arrival.Seconds] : [(float)arrival.Seconds, (float)-arrival.Seconds]
                        )
                        .Labelled
            ),
        ];
    }
}
