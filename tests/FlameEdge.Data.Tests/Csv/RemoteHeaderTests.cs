using System.Text;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>The names that a gateway reports if a job takes a line with numbers for the header.</summary>
public sealed class RemoteHeaderTests : TemporaryFiles
{
    private readonly DatasetLoader _loader = new(cacheBytes: 0);

    [Theory]
    [InlineData("7.125,3.375,9.625", null)]
    [InlineData("7.125,3.375,9.625", 1)]
    [InlineData("7.125,333.375,999.625", null)]
    public void The_numbers_of_a_first_row_are_reported_by_their_position(string first, int? header)
    {
        var report = _loader.Survey(DatasetOf(first, new() { Header = header, IsHeaderRemote = true }));

        Assert.Equal(["column1", "column2", "column3"], report.Columns.Select(static feature => feature.Column));
        Assert.DoesNotMatch(@"\.[136][27]5", Encoding.UTF8.GetString(DescriptionText.Write(report)));
    }

    [Theory]
    [InlineData("0,1,2")]
    [InlineData("2.5,5.0,7.5")]
    [InlineData("4711,4630,5001")]
    public void Numbers_that_are_no_row_stay_the_names(string first)
    {
        var report = _loader.Survey(DatasetOf(first, new() { IsHeaderRemote = true }));

        Assert.Equal(first.Split(','), report.Columns.Select(static feature => feature.Column));
    }

    [Fact]
    public void A_stored_description_with_the_numbers_as_names_loads_the_same_rows()
    {
        var local = DatasetOf("7.125,3.375,9.625", new());
        var stored = DataDescription.Of([_loader.Survey(local)]);

        var rows = _loader.Load(DatasetOf("7.125,3.375,9.625", new() { IsHeaderRemote = true }), stored).Rows;

        Assert.Equal("7.125", stored.Features[0].Column);
        Assert.Equal(_loader.Load(local, stored).Rows.Features.ToArray(), rows.Features.ToArray());
    }

    [Fact]
    public void A_job_can_name_such_a_column_by_its_number()
    {
        var dataset = DatasetOf("7.125,3.375,9.625", new() { IsHeaderRemote = true });
        dataset = dataset with { Source = dataset.Source! with { Features = [new() { Column = "3.375" }] } };

        var description = DataDescription.Of([_loader.Survey(dataset)]);

        Assert.Equal("3.375", Assert.Single(description.Features).Column);
        Assert.Equal([0.5f, 5.5f], _loader.Load(dataset, description).Rows.Features[..2].ToArray());
    }

    [Theory]
    [InlineData("7.125,3.375,9.625")]
    [InlineData("7.125,333.375,999.625")]
    public void The_model_reads_the_file_as_the_gateway_did(string first)
    {
        var dataset = DatasetOf(first, new() { IsHeaderRemote = true });
        var description = DataDescription.Of([_loader.Survey(dataset)]);

        Assert.Equal(40, MeasuredFile.Read(dataset.Source!.Paths[0], description).Count);
    }

    // The job's label is a cell of the first line, which makes that line the header.
    private DatasetSpec DatasetOf(string first, CsvSpec csv)
    {
        var rows = Enumerable.Range(0, 40).Select(static row => $"{row * 7 % 11}.5,{row * 5 % 13}.5,{row * 3 % 10}.5,{ClassOf(row)}");
        return new()
        {
            Id = new("d"),
            Source = new()
            {
                Format = "csv",
                Paths = [Write("bare.csv", string.Join('\n', rows.Prepend($"{first},ok")))],
                Label = "ok",
                Csv = csv,
            },
        };

        static string ClassOf(int row) => row % 2 == 0 ? "ok" : "worn";
    }
}
