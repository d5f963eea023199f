using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Files that hold several series: the sensors east, west and roof have levels from 0, 1000 and 2000.</summary>
public class SeriesTests : TimedFiles
{
    private const string Header = "unit,at,level,sensor";

    private static readonly string[] s_sensors = ["east", "west", "roof"];
    private static readonly PartSpec s_west = new()
    {
        Kind = "column",
        Column = "sensor",
        Value = "west",
    };
    private static readonly RowsSpec s_onlyWest = new() { Where = new Dictionary<string, string> { ["sensor"] = "west" } };

    [Theory]
    [InlineData("by time")]
    [InlineData("newest first")]
    public void A_long_file_is_refused_with_the_column_and_both_keys(string order)
    {
        var error = Assert.Throws<DatasetException>(() => Loader.Survey(Dataset(Source(Rows(order), Header))));

        Assert.Contains("90 of 90 rows have the same time as another row, and other values", error.Message);
        Assert.Contains("Column 'sensor' tells the series apart. Choose one with rows: { where: { sensor: ", error.Message);
        Assert.Contains("partition: { kind: column, column: sensor, values: [", error.Message);
        Assert.Contains("west", error.Message);
        Assert.DoesNotContain("west", error.ForOthers);
    }

    [Fact]
    public void A_column_of_numbers_can_tell_series_apart_and_a_measured_one_cannot()
    {
        var rows = Enumerable.Range(0, 40).Select(row => $"{At(row / 2 * 10)},{row * 7 % 31}.5,{4711 + (row % 2)},{row}");

        Assert.Contains("where: { meter: 4711 }", Refusal(Source(rows, "at,volts,meter,level")));
    }

    [Fact]
    public void Times_that_are_too_coarse_are_refused() =>
        Assert.Contains(
            "No column tells such rows apart",
            Refusal(Source(Enumerable.Range(0, 12).Select(row => $"{At(row / 4 * 10)},{row}")))
        );

    [Theory]
    [InlineData("by sensor")]
    [InlineData("seconds apart")]
    public void Series_without_equal_neighbours_get_a_warning_with_the_column(string order) =>
        Assert.Contains("Column 'sensor' tells the series apart", Warnings(Source(Rows(order), Header)));

    [Theory]
    [InlineData("by time")]
    [InlineData("newest first")]
    [InlineData("by sensor")]
    [InlineData("seconds apart")]
    public void Both_keys_take_older_values_from_the_chosen_series(string order)
    {
        var source = Source(Rows(order), Header) with { Ahead = null, Lags = [Step] };
        var expected = Following(Enumerable.Range(1000, 29));

        Assert.Equal(expected, Pairs(source with { Rows = s_onlyWest }));
        Assert.Equal(expected, Pairs(Loader.Load(Dataset(source) with { Part = s_west })));
    }

    [Theory]
    [InlineData("probe_id", "", 2, 1, 1000)]
    [InlineData("probe", "p", 2, 1, 0)]
    [InlineData("deviceId", "", 3, 1, 0)]
    [InlineData("probe", "p", 2, 3, 1000)]
    [InlineData("probe", "p", 280, 1, 1000)]
    public void Series_that_a_logger_writes_seconds_apart_get_a_warning(string column, string prefix, int count, int every, int apart)
    {
        var rows =
            from step in Enumerable.Range(0, 40)
            from probe in Enumerable.Range(0, step % every == 0 ? count : 1)
            select $"{At((10 * step) + ((probe + 0.5) / 60))},{prefix}{probe},{(step * 7 % 11) + (probe * apart)}";

        Assert.Contains($"Column '{column}' tells the series apart", Warnings(Source(rows, $"at,{column},level")));
    }

    [Theory]
    [InlineData(1000, 950, 1000)]
    [InlineData(1000, 300, 340)]
    [InlineData(6000, 3000, 6000)]
    [InlineData(40_000, 39_900, 40_000)]
    public void A_sensor_that_joins_late_is_found_in_learning_and_in_prediction(int steps, int joins, int leaves)
    {
        var rows =
            from step in Enumerable.Range(0, steps)
            from sensor in Enumerable.Range(0, step >= joins && step < leaves ? 2 : 1)
            select $"cm,{At((10 * step) + (4 * sensor))},{(1000 * sensor) + (step % 11)},{s_sensors[sensor]}";
        var model = ModelOf(Dataset(Source(Steps(0, 1, 2, 3))));

        Assert.Equal("sensor", Loader.Survey(Dataset(Source(rows, Header))).MixedBy);
        Assert.Contains(MeasuredFile.Read(FileOf(rows, Header), model).Warnings, line =>
            line.Contains("would mix", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_time_that_occurs_twice_hides_no_series() =>
        Assert.Equal("sensor", Loader.Survey(Dataset(Source(Rows("seconds apart").Append($"cm,{At(291)},5,east"), Header))).MixedBy);

    [Fact]
    public void A_sensor_that_replaces_another_is_the_same_series()
    {
        var rows = Enumerable
            .Range(0, 3000)
            .Select(step => $"cm,{At(10 * step)},{(step / 1000 * 50) + (step % 11)},{s_sensors[step / 1000]}");

        Assert.DoesNotContain("series", Warnings(Source(rows, Header)));
    }

    [Fact]
    public void A_condition_on_a_number_chooses_one_of_two_series_with_like_values()
    {
        // The clock drifts, so the row of the other probe is the nearest to the wanted time.
        var rows = Enumerable.Range(0, 60).Select(row => $"{At((row / 2 * 10.5) + (row % 2 * 0.5))},{row % 2},{(row / 2) + (row % 2 * 2)}");
        var first = new RowsSpec { Where = new Dictionary<string, string> { ["node"] = "0" } };
        var source = Source(rows, "at,node,level") with { Ahead = null, Lags = [Step], Rows = first };

        Assert.Equal(Following(Enumerable.Range(0, 29)), Pairs(source));
    }

    [Fact]
    public void The_time_of_day_and_the_shift_of_one_series_get_no_warning()
    {
        var rows =
            from day in Enumerable.Range(0, 20)
            from step in Enumerable.Range(0, 36)
            let time = At((day * 1440) + (step * 10))
            select $"{time},{time[^8..]},{step / 6},{(step < 18 ? "early" : "late")},{step * 7 % 11}";

        Assert.DoesNotContain("series", Warnings(Source(rows, "at,clock,hour,shift,level") with { Time = ["at"] }));
    }

    [Fact]
    public void A_condition_on_one_series_keeps_the_older_values_of_other_rows()
    {
        var rows = Enumerable.Range(0, 40).Select(step => $"{At(10 * step)},{step},{(step % 2 == 0 ? "idle" : "busy")}");
        var busy = new RowsSpec { Where = new Dictionary<string, string> { ["state"] = "busy" } };
        var source = Source(rows, "at,level,state") with { Ahead = null, Lags = [Step], Rows = busy };

        Assert.Equal(Following(Enumerable.Range(0, 20).Select(half => 2 * half)), Pairs(source));
        Assert.Null(Loader.Survey(Dataset(source)).Series);
    }

    [Fact]
    public void A_pool_with_named_features_is_cut_into_the_same_series()
    {
        var source = Source(Rows("by time"), Header) with { Features = [new() { Column = "level" }] };
        var dataset = Dataset(source) with
        {
            Part = s_west,
            Standardize = new() { Kind = "pooled", Pool = [source] },
        };

        var description = Loader.Complete(dataset, DataDescription.Of([Loader.Survey(dataset)]));

        Assert.Equal(1014, description.Features[0].Mean![0], 9);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_model_takes_older_values_from_the_own_series_of_a_row(bool isChosenByWhere)
    {
        var source = Source(Rows("by time"), Header);
        var model = ModelOf(isChosenByWhere ? Dataset(source with { Rows = s_onlyWest }) : Dataset(source) with { Part = s_west });

        string[] rows = [$"west,{At(10)},11", $"b,{At(0)},20", $"b,{At(10)},21", $"west,{At(0)},10"];
        var both = MeasuredFile.Read(FileOf(rows, "Sensor,at,level"), model);
        var one = MeasuredFile.Read(FileOf(Steps(5, 6)), model);

        Assert.Equal(["sensor"], model.Series);
        Assert.Equal([10, float.NaN, isChosenByWhere ? float.NaN : 20, float.NaN], OlderLevels(both));
        Assert.Equal([float.NaN, 5], OlderLevels(one));
    }

    [Fact]
    public void A_model_of_one_series_refuses_a_long_file()
    {
        var model = ModelOf(Dataset(Source(Steps(0, 1, 2, 3))));

        var error = Assert.Throws<DatasetException>(() => MeasuredFile.Read(FileOf(Rows("by time"), Header), model));

        Assert.EndsWith("Column 'sensor' tells the series apart. Give a file with the rows of one series", error.Message);
    }

    [Fact]
    public void A_long_file_that_brings_its_older_values_is_predicted_without_a_score()
    {
        var model = ModelOf(Dataset(Source(Steps(0, 1, 2, 3))));

        var file = MeasuredFile.Read(FileOf(Rows("by time").Select(row => row + ",7"), Header + ",level 10m before"), model);

        Assert.All(OlderLevels(file), level => Assert.Equal(7, level));
        Assert.Null(file.Measured);
        Assert.Contains(file.Warnings, line => line.EndsWith("The predictions are not scored.", StringComparison.Ordinal));
    }

    private static IEnumerable<string> Rows(string order)
    {
        var rows = from step in Enumerable.Range(0, 30) from sensor in Enumerable.Range(0, 3) select (Step: step, Sensor: sensor);
        rows = order switch
        {
            "newest first" => rows.Reverse(),
            "by sensor" => rows.OrderBy(row => row.Sensor),
            _ => rows,
        };
        var apart = order == "seconds apart" ? 0.5 : 0;
        return rows.Select(row =>
            $"cm,{At((10 * row.Step) + (apart * row.Sensor))},{(1000 * row.Sensor) + row.Step},{s_sensors[row.Sensor]}"
        );
    }
}
