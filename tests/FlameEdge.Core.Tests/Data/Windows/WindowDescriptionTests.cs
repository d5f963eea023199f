using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Windows;

/// <summary>What devices with windows agree on.</summary>
public sealed class WindowDescriptionTests : SignalFiles
{
    [Theory]
    [InlineData(31, 7, "x kurtosis")]
    [InlineData(32, 39, "x envelope 16/16")]
    public void By_default_each_column_of_numbers_has_all_features_that_the_length_allows(int samples, int features, string last)
    {
        var rows = Enumerable.Range(0, 40).Select(static row => $"{row},{1_700_000_000 + row},Ann,{row * row % 7},a");
        var source = Source(rows, samples, header: "n,time,operator,x,state") with
        {
            Features = [],
            Window = new() { Samples = samples },
        };

        var model = ModelOf(Dataset(source));

        Assert.Equal((features, "x mean", last), (model.Width, model.Features[0].Column, model.Features[^1].Column));
        Assert.Equal((samples, samples), (model.Window?.Samples, model.Window?.Step));
        Assert.Equal(["x"], model.Window?.Columns);
    }

    [Fact]
    public void Columns_are_matched_by_name_and_one_that_is_missing_gives_one_warning()
    {
        DatasetSpec[] devices =
        [
            Device("x,y,state", "1,5,a", "2,6,a"),
            Device("Y,x,state", "7,3,a", "8,4,a"),
            Device("x,state", "1,a", "9,a"),
        ];

        var merged = Merge(devices);

        Assert.Equal(["x min", "x max", "Y min", "Y max"], merged.Description.Features.Select(static feature => feature.Column));
        Assert.Equal([3f, 4, 7, 8], Loader.Load(devices[1], merged.Description).Rows.Features.ToArray());
        Assert.Equal([1f, 2, 5, 6], Loader.Load(devices[0], merged.Description).Rows.Features.ToArray());
        Assert.Single(merged.Warnings, static warning =>
            warning.StartsWith("gears-2.csv has no numbers in a column 'Y'", StringComparison.Ordinal)
        );
        var local = devices[2] with { Standardize = new() { Kind = "local" } };
        Assert.Equal(4, Loader.Load(local, merged.Description).Rows.Features.Length);
    }

    [Theory]
    [InlineData(1, "min", "it has windows of 1 samples with the features [max, min]")]
    [InlineData(2, "rms", "it has windows of 2 samples with the features [max, rms]")]
    [InlineData(0, "", "it has no window")]
    public void A_device_with_another_window_is_refused(int samples, string feature, string reason)
    {
        var usual = Device("x,state", "1,a", "2,a");
        var window = samples == 0 ? null : new WindowSpec { Samples = samples, Features = [feature, "max"] };
        var odd = usual with { Source = usual.Source! with { Window = window } };

        var merged = Merge([odd, usual, usual]);

        Assert.Contains(reason, Assert.Single(merged.Refused).Value, StringComparison.Ordinal);
        Assert.Equal(2, merged.Description.Window?.Samples);
    }

    [Fact]
    public void A_device_that_comes_late_with_another_length_loads_nothing()
    {
        var usual = Device("x,state", "1,a", "2,a");
        var plain = usual with { Source = usual.Source! with { Window = null } };
        var shorter = usual with { Source = usual.Source! with { Window = new() { Samples = 1 } } };

        Assert.All(new[] { (plain, usual), (shorter, usual), (usual, plain) }, pair =>
            Assert.EndsWith(
                "write the same 'window' for all datasets",
                Assert.Throws<DatasetException>(() => Loader.Load(pair.Item1, ModelOf(pair.Item2))).Message,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void A_repeated_job_goes_on_with_its_model_unless_the_length_has_changed()
    {
        var source = Source(Counting("aaaa"), samples: 2);
        var known = ModelOf(Dataset(source));

        Assert.Null(KnownData.Lack(known, ModelOf(Dataset(source))));
        Assert.NotNull(KnownData.Lack(known, ModelOf(Dataset(Source(Counting("aaaa"), samples: 3)))));
    }

    [Fact]
    public void Descriptions_without_the_new_keys_have_none_of_their_members()
    {
        var report = Loader.Survey(Dataset(Source(Counting("ab"), samples: 1) with { Window = null }));
        var telemetry = Encoding.UTF8.GetString(DescriptionText.Write(DataDescription.Of([report with { Window = new(64, 8) }])));

        Assert.DoesNotMatch("(?i)window|ignore", Encoding.UTF8.GetString(DescriptionText.Write(report)));
        Assert.Contains("\"window\":{\"samples\":64,\"rateHz\":8}", telemetry, StringComparison.Ordinal);
        Assert.Equal(new(64, 8), DescriptionText.ReadDescription(Encoding.UTF8.GetBytes(telemetry)).Window);
    }

    [Theory]
    [InlineData(0, "mean")]
    [InlineData(9, "mean")]
    [InlineData(8, "spectrum")]
    [InlineData(8, "median")]
    public void A_damaged_window_is_refused(int step, string feature)
    {
        var description = new DataDescription
        {
            Classes = ["a"],
            Window = new(8)
            {
                Step = step,
                Columns = ["x"],
                Features = [feature],
            },
        };

        Assert.Throws<PayloadException>(() => DescriptionText.ReadDescription(DescriptionText.Write(description)));
    }

    private DatasetSpec Device(string header, params string[] rows) =>
        Dataset(Source(rows, samples: 2, header: header) with { Features = [] });

    private MergedData Merge(DatasetSpec[] devices) =>
        DescriptionMerge.Of([.. devices.Select((device, at) => new SourceReport($"{at}", Loader.Survey(device)))]);
}
