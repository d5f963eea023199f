using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>A model gives no answer without its columns, or for numbers in another unit.</summary>
public sealed class MissingInputTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_renamed_column_is_refused_with_both_names_and_an_empty_one_is_unknown()
    {
        using var model = Learn("", " °C");
        (string, string)[] renamed = [("oil heat", "50"), ("amps", "9"), ("flow", "2")];

        var ofFile = await Assert.ThrowsAsync<DatasetException>(() => model.OfFileAsync(renamed));
        var ofRow = Assert.Throws<ArgumentException>(() => model.OfRow([.. renamed.Select(static one => (one.Item1, (object?)one.Item2))]));

        const string Names = "has no 'heat', which the model needs; the model does not use 'oil heat'";
        Assert.All([ofFile.Message, ofRow.Message], message => Assert.Contains(Names, message, StringComparison.Ordinal));
        Assert.Equal(model.OfRow(Row(null)), await model.OfFileAsync(Cells("")));
        await Assert.ThrowsAsync<DatasetException>(() => model.OfFileAsync(Cells("warm")));
    }

    [Theory]
    [InlineData("", " °C")]
    [InlineData("[°C],A,l/s,-", "")]
    public async Task Another_unit_is_refused_and_another_spelling_is_not(string lineOfUnits, string unit)
    {
        using var model = Learn(lineOfUnits, unit);

        foreach (var same in new[] { "50", "50 °C", "50C", "50 deg C" })
        {
            Assert.Equal(model.OfRow(Row(50)), model.OfRow(Row(same)));
            Assert.Equal(model.OfRow(Row(50)), await model.OfFileAsync(Cells(same)));
        }

        var ofRow = Assert.Throws<ArgumentException>(() => model.OfRow(Row("122 °F")));
        Assert.Contains("the model learned it in °C", ofRow.Message, StringComparison.Ordinal);
        var usual = string.Concat(Enumerable.Repeat("50 °C,9,2\n", 30));
        foreach (var rows in new[] { "122 °F,9,2\n", $"{usual}122 °F,9,2\n", "°F,A,l/s\n122,9,2\n123,9,2\n" })
        {
            var token = TestContext.Current.CancellationToken;
            await File.WriteAllTextAsync(_folder["new.csv"], $"heat,amps,flow\n{rows}", token);
            var ofFile = await Assert.ThrowsAsync<DatasetException>(async () =>
                await model.Model.PredictAsync(_folder["new.csv"], token).CountAsync(token)
            );
            Assert.Contains("'heat' is in °F, but the model has learned it in °C", ofFile.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("kW", "KW", false)]
    [InlineData("m³/h", "m3/h", false)]
    [InlineData("mW", "MW", true)]
    [InlineData("bar", "mbar", true)]
    public void Units_differ_by_their_meaning(string learned, string given, bool differ) =>
        Assert.Equal(differ, ColumnUnits.Differ(learned, given));

    [Fact]
    public void A_gateway_reports_no_unit_that_a_single_line_shows()
    {
        var dataset = DatasetOf("[°C],A,l/s,-", " K") with { Floor = RowFloor.Usual };

        Assert.Equal([new("heat", "K")], new DatasetLoader().Survey(dataset).Units!);
    }

    private static (string, object?)[] Row(object? heat) => [("heat", heat), ("amps", 9), ("flow", 2)];

    private static (string, string)[] Cells(string heat) => [("heat", heat), ("amps", "9"), ("flow", "2")];

    private DatasetSpec DatasetOf(string lineOfUnits, string unit)
    {
        var rows = Enumerable
            .Range(0, 40)
            .Select(row => $"{40 + (row * 7 % 23)}{unit},{row * 5 % 11},{row * 3 % 7},{(row % 2 == 0 ? "ok" : "worn")}");
        File.WriteAllLines(
            _folder["log.csv"],
            rows.Prepend(lineOfUnits).Prepend("heat,amps,flow,state").Where(static line => line.Length > 0)
        );
        return new()
        {
            Id = new("log"),
            Source = new()
            {
                Format = "csv",
                Paths = [_folder["log.csv"]],
                Label = "state",
            },
            Standardize = new() { Kind = "pooled" },
            ReportsSums = true,
        };
    }

    private MadeModel Learn(string lineOfUnits, string unit) =>
        new(DataDescription.Of([new DatasetLoader().Survey(DatasetOf(lineOfUnits, unit))]));
}
