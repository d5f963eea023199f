using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data;

/// <summary>A long file to forecast is read in parts if its times rise. A row finds its partners across their borders.</summary>
public sealed class LongForecastTests : TemporaryFiles
{
    private const int Rows = 30_000;
    private const int Lag = 5000;
    private const int Ahead = 60;

    private static readonly DataDescription s_model = new()
    {
        Classes = [],
        Time = ["time"],
        Series = ["machine"],
        Ahead = Ahead * 60,
        Measured =
        [
            new()
            {
                Column = "load",
                Mean = 0,
                Deviation = 1,
            },
        ],
        Features =
        [
            new()
            {
                Column = "load",
                Kind = "lag",
                Offset = Lag * 60,
            },
        ],
    };

    [Theory]
    [InlineData("yyyy-MM-dd HH:mm", 1)]
    [InlineData("yyyy-MM-dd HH:mm", 2)]
    [InlineData("dd/MM/yyyy HH:mm", 1)]
    [InlineData("MM/dd/yyyy HH:mm", 1)]
    [InlineData("yyyyMMddHHmm", 1)]
    public void Each_row_has_the_values_of_its_own_series_before_and_after_it(string format, int machines)
    {
        // The load is the minute. Some minutes have no row, and the first part has no day after the twelfth.
        HashSet<int> minutes = [.. Enumerable.Range(0, Rows).Where(static minute => minute % 97 != 5 && minute / 1000 != 14)];
        var rows = minutes
            .Order()
            .SelectMany(minute => Enumerable.Range(0, machines).Select(machine => (Minute: minute, Machine: machine)))
            .ToList();

        var file = Read(rows, format);

        var parts = file.Parts(1000).Select(static part => (Part: part, Cells: part.Cells().ToList())).ToList();
        Assert.Equal(
            rows.Select(row => (float)ValueAt(row, -Lag)),
            parts.SelectMany(static one => one.Part.Rows(0, one.Part.Count).Numbers)
        );
        Assert.Equal(rows.Select(row => ValueAt(row, Ahead)), parts.SelectMany(static one => one.Part.Measured!.Values.ToArray()));
        Assert.Equal(rows.Select(row => $"{ValueAt(row, 0)}"), parts.SelectMany(static one => one.Cells).Select(static cells => cells[2]));
        Assert.True(parts.Count > 1);
        Assert.Empty(file.Warnings);

        double ValueAt((int Minute, int Machine) row, int later) =>
            minutes.Contains(row.Minute + later) ? LoadOf((row.Minute + later, row.Machine)) : double.NaN;
    }

    [Fact]
    public void A_file_with_a_late_row_is_read_as_a_whole()
    {
        var minutes = Enumerable.Range(0, Rows).Where(static minute => minute != 7).Append(7);

        var part = Assert.Single(Read(minutes.Select(static minute => (minute, 0)), "yyyy-MM-dd HH:mm").Parts(1000));

        Assert.Equal([7f], part.Rows(Lag + 6, 1).Numbers);
    }

    [Fact]
    public void Dates_that_all_allow_both_orders_are_reported()
    {
        var file = Read(Enumerable.Range(0, 15_000).Select(static minute => (minute, 0)), "dd/MM/yyyy HH:mm");

        Assert.Contains("01/03/2026 00:00 is read as 1 March 2026", Assert.Single(file.Warnings), StringComparison.Ordinal);
    }

    private static int LoadOf((int Minute, int Machine) row) => row.Minute + (100_000 * row.Machine);

    private IMeasuredRows Read(IEnumerable<(int Minute, int Machine)> rows, string format)
    {
        var start = new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
        var lines = rows.Select(row =>
            $"{start.AddMinutes(row.Minute).ToString(format, CultureInfo.InvariantCulture)},m{row.Machine},{LoadOf(row)}"
        );
        return MeasuredFile.Read(Write("new.csv", string.Join('\n', lines.Prepend("time,machine,load"))), s_model);
    }
}
