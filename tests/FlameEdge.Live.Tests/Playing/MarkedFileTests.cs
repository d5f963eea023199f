using FlameEdge.Live.Playing.Reading;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>Files have the same rules for quality, contacts and codes as messages.</summary>
public sealed class MarkedFileTests : IDisposable
{
    private const int Rows = 200;
    private const long Start = 1_767_571_200_000;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_table_with_a_column_for_each_type_has_a_series_for_each_tag_without_its_bad_values()
    {
        using var rows = Open("tagid,intvalue,floatvalue,stringvalue,datevalue,dataintegrity,t_stamp", static row =>
            $"11,,{70.5 + (row % 3)},,,{(row == 9 ? 0 : 192)},{TimeOf(row)}\n12,{40 + (row % 4)},,,,192,{TimeOf(row)}"
        );

        Assert.Equal(["11", "12"], rows.Fields);
        Assert.Equal([(9, 0)], Missing(rows));
    }

    [Theory]
    [InlineData("quality", "192", "0", 2)]
    [InlineData("oil_quality", "Good", "Bad", 1)]
    [InlineData("qc", "0", "1", 0)]
    public void A_bad_mark_makes_its_row_or_its_column_missing(string column, string good, string bad, int count)
    {
        using var rows = Open($"time,oil,load,{column}", row =>
            $"{TimeOf(row)},{70 + (row % 3)},{5 + (row % 4)},{(row == 9 ? bad : good)}"
        );

        Assert.Equal(["oil", "load"], rows.Fields);
        Assert.Equal(count, Missing(rows).Count);
    }

    [Fact]
    public void Contacts_codes_and_hexadecimal_columns_are_no_measurements()
    {
        using var rows = Open("time,oil,k7,stateCode,raw", static row =>
            $"{TimeOf(row)},{70 + (row % 3)},{row / 7 % 2},{row % 5},01E{row % 9}"
        );

        Assert.Equal(["oil"], rows.Fields);
        Assert.Equal(["k7", "stateCode"], rows.States.Select(static state => state.Name));
        Assert.Contains(rows.Notes, static note => note.Contains("'raw' (hexadecimal", StringComparison.Ordinal));
    }

    private static long TimeOf(int row) => Start + (row * 60_000L);

    private static List<(int Row, int Field)> Missing(RecordedRows rows) =>
        [
            .. from row in rows.Read().Index()
            from field in Enumerable.Range(0, rows.Fields.Count)
            where double.IsNaN(row.Item.Values[field])
            select (row.Index, field),
        ];

    private RecordedRows Open(string header, Func<int, FormattableString> line)
    {
        File.WriteAllLines(_folder["rows.csv"], Enumerable.Range(0, Rows).Select(line).Select(FormattableString.Invariant).Prepend(header));
        return RecordedRows.Open(new([_folder["rows.csv"]]), TestContext.Current.CancellationToken);
    }
}
