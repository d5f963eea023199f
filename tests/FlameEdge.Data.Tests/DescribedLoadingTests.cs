using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

public class DescribedLoadingTests : TemporaryFiles
{
    private static readonly DataDescription s_machines = new()
    {
        Label = "state",
        Classes = ["hot", "ok", "Worn"],
        Features = [new DescribedFeature { Column = "temperature" }, new DescribedFeature { Column = "vibration" }],
    };

    private readonly DatasetLoader _loader = new();

    [Fact]
    public void Columns_and_classes_are_matched_by_name()
    {
        var loaded = _loader.Load(Dataset("vibration,state,Temperature\n0.5,ok,21\n4,worn,22\n"), s_machines);

        Assert.Equal([21, 0.5f, 22, 4], loaded.Rows.Features.ToArray());
        Assert.Equal([1, 2], loaded.Rows.Labels.ToArray());
        Assert.Equal(3, loaded.Rows.ClassCount);
    }

    [Fact]
    public void Rows_of_an_unknown_class_are_left_out_and_counted()
    {
        var loaded = _loader.Load(Dataset("temperature,vibration,state\n1,2,ok\n3,4,cracked\n5,6,cracked\n"), s_machines);

        Assert.Equal([1, 2], loaded.Rows.Features.ToArray());
        Assert.Contains("part: 2 rows of 'cracked' left out; the job's classes are hot, ok, Worn.", loaded.Warnings);
        Assert.Contains(
            "no row has one of the job's classes",
            Assert.Throws<DatasetException>(() => _loader.Load(Dataset("temperature,vibration,state\n3,4,cracked\n"), s_machines)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_column_that_the_file_lacks_is_the_mean()
    {
        var dataset = Dataset("temperature,state\n1,ok\n3,hot\n", new StandardizeSpec { Kind = "local" });

        Assert.Equal([-1, 0, 1, 0], _loader.Load(dataset, s_machines).Rows.Features.ToArray());
        Assert.Contains(
            "column 'vibration' is empty",
            Assert.Throws<DatasetException>(() => _loader.Load(dataset with { Standardize = new StandardizeSpec() }, s_machines)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Pooled_figures_are_completed_once_and_used_by_who_cannot_read_the_pool()
    {
        var pool = new[]
        {
            Source("a.csv", "temperature,vibration,state\n1,10,ok\n3,30,ok\n"),
            Source("b.csv", "vibration,temperature,state\n30,3,hot\n10,1,hot\n"),
        };
        var dataset = ReferenceSpecs.Dataset(pool[0], standardize: new StandardizeSpec { Kind = "pooled", Pool = pool });

        var complete = _loader.Complete(dataset, s_machines);
        var alone = _loader.Load(dataset with { Standardize = new StandardizeSpec { Kind = "pooled" } }, complete);

        Assert.Equal([2, 20], complete.Features.Select(feature => Assert.Single(feature.Mean!))); // Complete has just put them there.
        Assert.Equal([-1, -1, 1, 1], alone.Rows.Features.ToArray());
    }

    [Fact]
    public void A_report_has_names_and_counts_of_the_part_alone()
    {
        var source = Source("a.csv", "x,state\n1,a\n2,b\n5,b\n");

        var report = _loader.Survey(
            ReferenceSpecs.Dataset(
                source,
                new PartSpec
                {
                    Kind = "blocks",
                    Parts = 3,
                    Index = 2,
                }
            )
        );

        Assert.Equal(1, report.Rows);
        Assert.Equal([new("a", 0), new("b", 1)], report.Classes);
        Assert.Equal("a.csv", report.Source);
    }

    [Fact]
    public void Runs_of_the_released_version_keep_its_rules()
    {
        // One cell that is no number drops a column, names are not trimmed, and time stamps are learned from.
        var dataset = Dataset("ts,x,y,state\n1760000000,1,?,ok\n1760000060,2,2,ok \n1760000120,3,3,Ok\n");

        var released = _loader.LoadReleased(dataset);

        Assert.Equal(3, released.ClassCount);
        Assert.Equal([1, 2, 0], released.Labels.ToArray());
        Assert.Equal([1760000000, 1, 1760000060, 2, 1760000120, 3], released.Features.ToArray());
    }

    private DatasetSpec Dataset(string text, StandardizeSpec? standardize = null) =>
        ReferenceSpecs.Dataset(Source("data.csv", text), standardize: standardize);

    private SourceSpec Source(string name, string text) =>
        new()
        {
            Format = "csv",
            Paths = [Write(name, text)],
            Label = "state",
        };
}
