using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Telemetry;

public sealed class RawTelemetryTests
{
    [Fact]
    public void A_row_has_the_samples_of_one_field_after_the_other()
    {
        var row = WindowFeatures.Of(
            Settings(2, "a", "b"),
            [
                [1, double.NaN],
                [3, 4],
            ]
        );

        Assert.Equal([1, float.NaN, 3, 4], row);
        Assert.Equal(["a sample 1/2", "a sample 2/2", "b sample 1/2", "b sample 2/2"], WindowFeatures.NamesOf(Settings(2, "a", "b")));
    }

    [Fact]
    public void Stored_rows_follow_their_fields_and_never_become_features()
    {
        var stored = TelemetryForm.Of(Settings(2, "a", "b"));
        var converted = stored.Convert([(0, new TelemetryRow([1, 2, 3, 4], 0))], TelemetryForm.Of(Settings(2, "b", "c")));

        Assert.Equal([3, 4, float.NaN, float.NaN], Assert.Single(converted).Row.Features);
        Assert.False(stored.CanBecome(TelemetryForm.Of(Settings(2, "a", "b").Watched())));
        Assert.Null(RowForm.Of(Settings(3, "a")).Read([1, 2], RowForm.Of(Settings(2, "a"))));
    }

    [Fact]
    public void A_raw_row_gives_the_features_that_its_window_has()
    {
        double[][] window =
        [
            [.. Enumerable.Range(0, 32).Select(static at => (double)(at % 5))],
            [.. Enumerable.Repeat(double.NaN, 32)],
        ];
        var raw = Settings(32, "a", "b");
        var row = WindowFeatures.Of(raw, window);

        Assert.Equal(WindowFeatures.Of(raw.Watched(), window), RowForm.Of(raw.Watched()).Read(row, RowForm.Of(raw)));
        Assert.Null(RowForm.Of(Settings(64, "a", "b").Watched()).Read(row, RowForm.Of(raw)));
        Assert.Null(RowForm.Of(raw).Read(WindowFeatures.Of(raw.Watched(), window), RowForm.Of(raw.Watched())));
    }

    [Theory]
    [InlineData(31, 1, 5, 5)]
    [InlineData(32, 4, 84, 84)]
    [InlineData(32, 5, 105, 90)]
    [InlineData(32, 6, 126, 96)]
    public void A_live_job_takes_fewer_statistics_to_stay_within_100_values(int samples, int fields, int watched, int learned)
    {
        var raw = Settings(samples, [.. Enumerable.Range(0, fields).Select(static field => $"f{field}")]);

        Assert.Equal(watched, WindowFeatures.CountOf(raw.Watched()));
        Assert.Equal(learned, WindowFeatures.NamesOf(raw.OfLiveJob()).Intersect(WindowFeatures.NamesOf(raw.Watched())).Count());
        Assert.Equal(learned, WindowFeatures.CountOf(raw.OfLiveJob()));
    }

    [Theory]
    [InlineData(256, 2000)]
    [InlineData(16_384, 256)]
    public void The_default_capacity_stays_within_64_megabytes(int samples, int capacity) =>
        Assert.Equal(
            capacity,
            Read($$""" "window": { "samples": {{samples}} }, "features": "samples" """).Sources.Single().Reservoir.Capacity
        );

    [Theory]
    [InlineData(""" "window": { "samples": 8 }, "features": ["samples", "mean"] """, "samples must stand alone")]
    [InlineData(""" "window": { "seconds": 8 }, "features": ["samples"] """, "samples needs windows of a fixed length")]
    [InlineData(""" "window": { "samples": 65536 }, "features": ["samples"] """, "at most 131072 values")]
    [InlineData(""" "window": { "samples": 4096 }, "features": ["samples"], "reservoir": { "capacity": 2000 } """, "at most 64 MB")]
    public void Settings_that_cannot_work_are_refused(string keys, string why) =>
        Assert.Contains(Read(keys).Refused, problem => problem.Why.Contains(why, StringComparison.Ordinal));

    private static TelemetryReading Read(string keys) =>
        TelemetryReading.Read(
            Encoding.UTF8.GetBytes($$"""[{ "name": "gears", "filter": "gears", "fields": ["a", "b", "c", "d"], {{keys}} }]""")
        );

    private static TelemetrySettings Settings(int samples, params string[] fields) =>
        new()
        {
            Fields = [.. fields],
            Window = new() { Samples = samples },
            Features = ["samples"],
            Classes = ["ok"],
        };
}
