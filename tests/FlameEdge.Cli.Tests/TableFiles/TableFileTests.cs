using System.Buffers.Binary;
using System.IO.Compression;
using FlameEdge.Cli.TableFiles;
using FlameEdge.Cli.Tests.Run;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using Parquet;
using Parquet.Schema;

namespace FlameEdge.Cli.Tests.TableFiles;

/// <summary>Workbooks, zip archives and Parquet files give the results of the same table as CSV.</summary>
[Trait("group", "all")]
public sealed class TableFileTests : IDisposable
{
    private static readonly DateTime s_start = new(2026, 3, 2);
    private static readonly object?[] s_header = ["time", "heat", "state"];

    private static readonly (DateTime Time, double Heat, string State)[] s_rows =
    [
        .. Enumerable
            .Range(0, 60)
            .Select(static row => (s_start.AddHours(row), (row % 2 * 40) + (row % 7) + 1.125, row % 2 == 0 ? "ok" : "hot")),
    ];

    private readonly OwnFiles _files = new();

    private static string Csv =>
        "time,heat,state\n" + string.Concat(s_rows.Select(static row => $"{row.Time:yyyy-MM-dd HH:mm:ss},{row.Heat},{row.State}\n"));

    private static object?[][] Cells =>
        [s_header, .. s_rows.Select(static row => new object?[] { row.Time, ("1+A1", row.Heat), row.State })];

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task Each_format_gives_the_model_the_predictions_and_the_summary_of_the_csv_file()
    {
        var expected = await ResultsAsync(_files.Write("pump.csv", Csv));

        Assert.Equal(
            expected,
            await ResultsAsync(
                Workbook([
                    ["Pump; north"],
                    ["Plant", "Graz"],
                    [],
                    .. Cells[..9],
                    [],
                    .. Cells[9..],
                ])
            )
        );
        Assert.Equal(expected, await ResultsAsync(PackedFiles.Zip(_files["pump.zip"], ("in/a.csv", Csv), ("__MACOSX/in/a.csv", "\0"))));
        Assert.Equal(expected, await ResultsAsync(await ParquetAsync()));
    }

    [Fact]
    public async Task The_separator_and_the_decimal_comma_of_csv_files_do_not_change_cells()
    {
        var expected = await ResultsAsync(Workbook(Cells));

        Assert.Equal(
            expected,
            await ResultsAsync(Workbook(Cells), "--set", $"datasets.{JobOutline.Dataset}.csv={{ separator: ';', decimal: ',' }}")
        );
    }

    [Fact]
    public async Task Cover_sheets_hidden_sheets_and_later_sheets_are_left_out_and_named()
    {
        var path = PackedFiles.Workbook(
            _files["a.xlsx"],
            ("Empty", []),
            (
                "About",
                [
                    ["Year", 2026],
                    ["Line", 3],
                ]
            ),
            ("Hidden", Cells),
            ("March", Cells[..40]),
            ("April", Cells)
        );

        var run = await _files.LearnAsync(path, "--label", "state");

        Assert.Contains(
            "sheet 'March' is read; these are left out: 'About', 'Hidden', 'April'.",
            run.Error + run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(40, Converted(path).Text.Count('\n'));
    }

    [Fact]
    public void Days_times_errors_and_quotes_are_written_as_in_a_csv_file() =>
        Assert.Equal(
            "day,time,oil °C,remark\n2026-03-02,00:00:00,,\"a, \"\"b\"\"\"\n\n2026-03-02,13:05:00.25,-0.5,\n",
            Converted(
                Workbook([
                    [null, "day", "time", "oil\n°C", "remark"],
                    [null, s_start, TimeSpan.Zero, "#DIV/0!", "a, \"b\""],
                    [],
                    [null, s_start, new TimeSpan(0, 13, 5, 0, 250), -0.5],
                ])
            ).Text
        );

    [Fact]
    public void A_late_remark_beside_the_table_is_left_out_and_named()
    {
        var (text, note) = Converted(
            Workbook([
                ["a", "b"],
                .. Enumerable.Repeat<object?[]>([1, 2], 300),
                [3, 4, null, "checked"],
            ])
        );

        Assert.EndsWith("1,2\n3,4\n", text, StringComparison.Ordinal);
        Assert.Contains("row 302", note, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_values_of_a_parquet_file_stay_in_their_rows()
    {
        await using (var file = File.Create(_files["a.parquet"]))
        {
            DataField[] fields = [new DataField<float?>("oil"), new DataField<string>("state")];
            await using var writer = await WriterAsync(file, fields);
            using var group = writer.CreateRowGroup();
            await group.WriteAsync<float>(
                fields[0],
                new float?[] { null, 52.1f, 3 },
                cancellationToken: TestContext.Current.CancellationToken
            );
            await group.WriteAsync(fields[1], (string?[])["ok", null, "hot"]);
        }

        Assert.Equal("oil,state\n,ok\n52.1,\n3,hot\n", Converted(_files["a.parquet"]).Text);
    }

    [Theory]
    [InlineData(DateTimeFormat.DateAndTime, false)]
    [InlineData(DateTimeFormat.Impala, true)]
    public async Task The_older_types_of_times_in_a_parquet_file_count_as_utc(DateTimeFormat type, bool hasNote)
    {
        await using (var file = File.Create(_files["a.parquet"]))
        {
            var field = new DateTimeDataField("time", type);
            await using var writer = await WriterAsync(file, [field]);
            using var group = writer.CreateRowGroup();
            await group.WriteAsync<DateTime>(
                field,
                new[] { s_start.AddHours(4) },
                cancellationToken: TestContext.Current.CancellationToken
            );
        }

        var (text, note) = Converted(_files["a.parquet"]);

        Assert.Equal("time\n2026-03-02 04:00:00Z\n", text);
        Assert.Equal(hasNote, note?.Contains("INT96", StringComparison.Ordinal) == true);
    }

    [Fact]
    public void The_default_row_group_of_pyarrow_fits_with_fifty_columns_of_floats()
    {
        const int Cells = 50 << 20;
        var column = ParquetColumn.Of(new DataField<float?>("oil"));

        Assert.Null(
            Record.Exception(() => TableLimits.RequireMemory("a", "a row group", (double)Cells * (column?.CellBytes + sizeof(float) ?? 99)))
        );
    }

    [Fact]
    public void A_workbook_in_an_archive_is_read_and_its_description_is_named()
    {
        var path = PackedFiles.Zip(_files["a.zip"], ("README.txt", "A pump"));
        using (var archive = ZipFile.Open(path, ZipArchiveMode.Update))
        {
            archive.CreateEntryFromFile(Workbook(Cells), "pump.xlsx");
        }

        Assert.Equal((Csv, "a.zip: 'pump.xlsx' is read; these files are left out: 'README.txt'."), Converted(path));
    }

    [Theory]
    [InlineData("a.csv", "b.csv", "several tables ('a.csv', 'b.csv')")]
    [InlineData("a.png", "b.zip", "contains no CSV")]
    public void An_archive_needs_exactly_one_table(string first, string second, string message) =>
        AssertRefused(PackedFiles.Zip(_files["a.zip"], (first, Csv), (second, Csv)), message);

    // In the archive's directory, an entry has its checksum at byte 16 and its unpacked size at byte 24.
    [Theory]
    [InlineData(false, 16, 1, "checksum")]
    [InlineData(false, 24, 100, "broken")]
    [InlineData(false, 24, 2_000_000_001, "more than 2000 MB")]
    [InlineData(true, 16, 1, "checksum")]
    [InlineData(true, 24, 2_000_000_001, "more than 2000 MB")]
    [InlineData(true, 24, 300_000_000, "MB of memory")]
    public void Damaged_and_oversized_entries_are_refused(bool isWorkbook, int at, int value, string message)
    {
        var path = isWorkbook ? Workbook(Cells) : PackedFiles.Zip(_files["a.zip"], ("a.csv", Csv));
        var bytes = File.ReadAllBytes(path);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(bytes.AsSpan().LastIndexOf("PK\u0001\u0002"u8) + at), value);
        File.WriteAllBytes(path, bytes);

        AssertRefused(path, message);
    }

    [Fact]
    public void A_row_beyond_the_last_of_a_sheet_is_refused() =>
        AssertRefused(
            Workbook([.. Enumerable.Repeat<object?[]>([], 1 << 20), [1]]),
            "more than 1048576 rows, which is Excel's limit; split it"
        );

    [Fact]
    public async Task A_file_that_was_cut_after_its_first_reading_is_refused() =>
        Assert.All([Workbook(Cells), await ParquetAsync()], static path =>
        {
            Assert.Equal(Csv, Converted(path).Text);
            File.WriteAllBytes(path, File.ReadAllBytes(path)[..^30]);
            AssertRefused(path, "broken");
        });

    [Fact]
    public void A_reading_goes_on_after_its_text_has_left_the_cache()
    {
        var table = new ConvertedTable("a.zip");
        table.Text.Append("a,b"u8);
        using (var reader = new StreamReader(table.Open()))
        {
            table.Dispose();
            Assert.Equal("a,b", reader.ReadToEnd());
        }

        Assert.True(table.Text.Handle.IsClosed);
    }

    [Theory]
    [InlineData("in", "pump.csv", "pump")]
    [InlineData("in/*", "pump.csv", "other-zip pump-csv")]
    [InlineData("in", "README.txt", "other-zip pump-xlsx")]
    public async Task A_table_in_two_formats_counts_once(string path, string text, string devices)
    {
        _files.Write($"in/{text}", text == "pump.csv" ? Csv : "Two pumps");
        PackedFiles.Workbook(_files["in/pump.xlsx"], ("Data", Cells));
        PackedFiles.Zip(_files["in/other.zip"], ("a.csv", Csv.Replace(".125", ".5", StringComparison.Ordinal)));

        var run = await _files.LearnAsync(_files[path], "--label", "state");

        Assert.Equal(devices.Split(' '), _files.Devices);
        Assert.Equal(text == "pump.csv", run.Error.Contains($"left out {_files["in/pump.xlsx"]}", StringComparison.Ordinal));
    }

    private static (string Text, string? Note) Converted(string path)
    {
        using var file = File.OpenRead(path);
        var text = ConvertedTables.Open(file, path);
        Assert.NotNull(text);
        using var reader = new StreamReader(text);
        return (reader.ReadToEnd(), text.Note?.Whole);
    }

    private static void AssertRefused(string path, string message) =>
        Assert.Contains(message, Assert.Throws<DatasetException>(() => Converted(path)).Message, StringComparison.Ordinal);

    private static Task<ParquetWriter> WriterAsync(Stream file, Field[] fields) =>
        ParquetWriter.CreateAsync(new ParquetSchema(fields), file, cancellationToken: TestContext.Current.CancellationToken);

    private string Workbook(object?[][] rows) => PackedFiles.Workbook(_files["pump.xlsx"], ("Data", rows));

    private async Task<string> ParquetAsync()
    {
        var token = TestContext.Current.CancellationToken;
        var localTime = new DateTimeDataField("time", DateTimeFormat.Timestamp, isAdjustedToUTC: false, DateTimeTimeUnit.Millis);
        DataField[] fields = [localTime, new DataField<double>("heat"), new DataField<string>("state")];
        await using var file = File.Create(_files["pump.parquet"]);
        await using var writer = await WriterAsync(file, fields);
        foreach (var rows in s_rows.Chunk(25))
        {
            using var group = writer.CreateRowGroup();
            await group.WriteAsync<DateTime>(fields[0], Array.ConvertAll(rows, static row => row.Time), cancellationToken: token);
            await group.WriteAsync<double>(fields[1], Array.ConvertAll(rows, static row => row.Heat), cancellationToken: token);
            await group.WriteAsync(fields[2], Array.ConvertAll(rows, static row => row.State));
        }

        return file.Name;
    }

    private async Task<string?[]> ResultsAsync(string path, params string[] options)
    {
        await _files.LearnAsync([path, "--label", "state", .. options]);
        var predicted = await Outcome.OfAsync("model", "predict", Path.Combine(_files.Out, "predictor.onnx"), path);
        var watched = await Outcome.OfAsync("watch", "--file", path, "--out", _files["watched"]);
        Assert.True(predicted.Code == ExitCode.Ok && watched.Code == ExitCode.Ok, predicted.Error + watched.Error);
        return
        [
            OwnFiles.ModelIn(_files.Out),
            predicted.Output,
            watched.Output.Replace(Path.GetFileName(path), "", StringComparison.Ordinal),
        ];
    }
}
