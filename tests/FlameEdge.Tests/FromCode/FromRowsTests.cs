using System.Collections.Concurrent;
using System.Data;
using System.Globalization;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tests.FromCode;

/// <summary>Jobs in a program that learn from its rows. The same rows in a csv file show what is right.</summary>
public sealed class FromRowsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private enum Condition
    {
        Good,
        Worn,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("softmax")]
    [InlineData("trees")]
    public async Task Three_trainers_learn_the_same_model_as_from_their_files(string kind)
    {
        var model = new ModelSpec { Kind = kind, Trees = kind == "trees" ? 5 : null };
        var trainers = Presses
            .Files.Order(StringComparer.Ordinal)
            .ToDictionary(NameOf, static file => Presses.Rows(file).ToAsyncEnumerable());

        using var ofFiles = await RunAsync(FlameEdgeJob.FromCsv(Presses.Files.Order(StringComparer.Ordinal), "state", model));
        using var ofCode = await RunAsync(FlameEdgeJob.FromRows(trainers, "state", new() { Model = model }));

        Assert.Equal(ofFiles.Model.Features, ofCode.Model.Features);
        Assert.Equal(ofFiles.Model.Classes, ofCode.Model.Classes);
        Assert.All(Presses.HeldOut(Presses.Files[0]), row =>
            Assert.Equal(ofFiles.Model.Predict(row).Probabilities, ofCode.Model.Predict(row).Probabilities)
        );
    }

    [Fact]
    public async Task A_record_gives_its_properties_as_columns()
    {
        var rows = Presses.Files.SelectMany(PressRow.Of).ToAsyncEnumerable();

        using var result = await RunAsync(FlameEdgeJob.FromRows(rows, "state", FewTrees()));

        Assert.Equal(["current", "Pressure", "Temperature", "Vibration"], result.Model.Features.Order(StringComparer.OrdinalIgnoreCase));
        var today = Presses.Rows(Path.Combine(Presses.Folder, "today.csv"), firstRow: 2).ToList();
        Assert.InRange(today.Count(row => result.Model.Predict(row).Class == (string?)row["state"]), 0.9 * today.Count, today.Count);
    }

    [Fact]
    public async Task A_label_of_numbers_gives_measured_values()
    {
        var rows = Enumerable.Range(0, 400).Select(static row => new { Speed = row * 7 % 20, Load = (3m * (row * 7 % 20)) + 5.5m });
        var options = new RowsJobOptions
        {
            Model = new() { Kind = "linear" },
            PredictsNumbers = true,
        };

        using var result = await RunAsync(FlameEdgeJob.FromRows(rows.ToAsyncEnumerable(), "Load", options));

        Assert.Equal(35.5, result.Model.Predict(new Dictionary<string, object?> { ["Speed"] = 10 }).Values["Load"], tolerance: 0.1);
    }

    [Fact]
    public async Task A_forecast_finds_the_time_of_the_rows()
    {
        var start = new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        var rows = Enumerable.Range(0, 600).Select(hour => new { Time = start.AddHours(hour), Load = 100.5 + (hour % 2 * 40) });
        var options = new RowsJobOptions
        {
            Model = new() { Kind = "linear" },
            PredictsNumbers = true,
            Settings = { ["ahead"] = "1h" },
        };

        using var result = await RunAsync(FlameEdgeJob.FromRows(rows.ToAsyncEnumerable(), "Load", options));

        Assert.Equal(140.5, result.Model.Predict(new Dictionary<string, object?> { ["Load"] = 100.5 }).Values["Load"], tolerance: 1);
    }

    [Theory]
    [InlineData("number")]
    [InlineData("float")]
    [InlineData("decimal")]
    [InlineData("json")]
    [InlineData("point")]
    [InlineData("comma")]
    public async Task Each_form_of_a_number_means_the_same_in_a_culture_with_decimal_commas(string form)
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberDecimalSeparator = ",";
        culture.NumberFormat.NumberGroupSeparator = ".";
        CultureInfo.CurrentCulture = culture;
        object Written(double value) =>
            form switch
            {
                "float" => (float)value,
                "decimal" => (decimal)value,
                "json" => JsonElement.Parse(value.ToString(CultureInfo.InvariantCulture)),
                "point" => value.ToString(CultureInfo.InvariantCulture),
                "comma" => value.ToString(culture),
                _ => value,
            };

        // The column beside it has the other decimal mark, and must not decide how 1.125 is read.
        var rows = Rows(row =>
            new()
            {
                ["wear"] = Written(form is "point" or "comma" ? 1.25 + (row % 2) : 1.125 + (row % 2)),
                ["other"] = form == "comma" ? 0.5 : "0,5",
                ["state"] = (Condition)(row % 2),
            }
        );
        using var result = await RunAsync(FlameEdgeJob.FromRows(rows, "state", new() { Model = new() { Kind = "softmax" } }));

        string? ClassAt(double wear) => result.Model.Predict(new Dictionary<string, object?> { ["wear"] = wear, ["other"] = 0.5 }).Class;
        Assert.Equal(("Good", "Worn"), (ClassAt(1.2), ClassAt(2.2)));
    }

    [Theory]
    [InlineData("1,43", 0, null)]
    [InlineData("1,430", 0, "can be read in two ways")]
    [InlineData("1,43", 0.5, "rows:2: 'wear' has both numbers and texts with a comma")]
    [InlineData("1,430", 0.5, "rows:2: 'wear' has both numbers and texts with a comma")]
    public async Task A_number_among_texts_does_not_change_what_their_comma_means(string text, double number, string? refusal)
    {
        var rows = Rows(row => new() { ["wear"] = row % 2 == 0 ? number : text, ["state"] = (Condition)(row % 2) });
        var run = RunAsync(FlameEdgeJob.FromRows(rows, "state", new() { Model = new() { Kind = "softmax" } }));

        if (refusal is not null)
        {
            Assert.Contains(refusal, (await Assert.ThrowsAsync<DatasetException>(() => run)).Message, StringComparison.Ordinal);
            return;
        }

        using var result = await run;
        Assert.Equal("Worn", result.Model.Predict(new { Wear = 1.43 }).Class);
    }

    [Fact]
    public async Task Rows_may_differ_in_the_order_and_the_presence_of_their_columns()
    {
        const string Odd = "a \"worn\", tool\nand more";
        var rows = Rows(static row =>
            row < 4 ? new() { ["state"] = "good", ["wear"] = DBNull.Value }
            : row % 2 == 0 ? new() { ["state"] = "good", ["late"] = 1 }
            : new()
            {
                ["late"] = 5,
                ["wear"] = 2,
                ["state"] = Odd,
            }
        );

        using var result = await RunAsync(FlameEdgeJob.FromRows(rows, "state", new() { Model = new() { Kind = "softmax" } }));

        var found = result.Model.Predict(new Dictionary<string, object?> { ["wear"] = null, ["late"] = 5 });
        Assert.Equal(Odd.ReplaceLineEndings(" "), found.Class?.ReplaceLineEndings(" "));
    }

    [Fact]
    public async Task The_rows_of_a_database_reader_are_learned_from()
    {
        using var table = new DataTable { Locale = CultureInfo.InvariantCulture };
        table.Columns.Add("wear", typeof(double));
        table.Columns.Add("broken", typeof(bool));
        for (var row = 0; row < 100; row++)
        {
            table.Rows.Add(row % 2 * 3.5, row % 2 == 1);
        }

        await using var reader = table.CreateDataReader();
        using var result = await RunAsync(FlameEdgeJob.FromRows(reader.Cast<IDataRecord>().ToAsyncEnumerable(), "broken", FewTrees()));

        Assert.Equal("true", result.Model.Predict(new Dictionary<string, object?> { ["wear"] = 3.5 }).Class);
    }

    [Fact]
    public async Task A_value_that_is_a_list_is_refused_with_its_row_and_column()
    {
        var rows = Rows(static row =>
            new()
            {
                ["note"] = "two\nlines",
                ["wear"] = row == 6 ? new[] { 1.5 } : 2,
                ["state"] = row % 2,
            }
        );

        var fault = await Assert.ThrowsAsync<DatasetException>(() => RunAsync(FlameEdgeJob.FromRows(rows, "state")));

        Assert.StartsWith("rows:7: 'wear' holds a Double[]", fault.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_relation_of_a_record_is_named_unless_it_is_ignored(bool isIgnored)
    {
        using var log = new TestLog();
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(log));
        var rows = Enumerable
            .Range(0, 50)
            .Select(static row => new
            {
                Wear = row % 2 * 1.5,
                State = row % 2,
                Parts = new List<int>(),
            });
        var options = FewTrees();
        if (isIgnored)
        {
            options.Ignore.Add("Parts");
        }

        var job = FlameEdgeJob.FromRows(rows.ToAsyncEnumerable(), "State", options);
        using var result = await FlameEdgeJob.RunAsync(job, new() { Loggers = loggers, Simulate = true }, cancellationToken: Token);

        Assert.Equal(["Wear"], result.Model.Features);
        Assert.Equal(!isIgnored, log.ToString().Contains("'Parts' holds a list", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_exception_of_the_stream_names_the_dataset_and_keeps_its_cause()
    {
        var rows = Rows(static row => row < 9 ? new() { ["wear"] = 1 } : throw new IOException("the database is locked"));

        var fault = await Assert.ThrowsAsync<DatasetException>(() => RunAsync(FlameEdgeJob.FromRows(rows, "state")));

        Assert.StartsWith(
            "rows: the code that reads this dataset failed with IOException: the database is locked",
            fault.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_stream_without_rows_is_refused()
    {
        var fault = await Assert.ThrowsAsync<DatasetException>(() =>
            RunAsync(FlameEdgeJob.FromRows(AsyncEnumerable.Empty<PressRow>(), "state"))
        );

        Assert.Contains("has given no rows", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stream_that_never_ends_fails_after_its_timeout_and_is_cancelled()
    {
        var cancelled = new TaskCompletionSource();
        var rows = Rows(static row => new() { ["wear"] = 1 })
            .Where(
                async (_, token) =>
                {
                    await using var stop = token.Register(cancelled.SetResult);
                    await cancelled.Task;
                    return true;
                }
            );
        var job = FlameEdgeJob.FromRows(rows, "state", new() { Timeout = TimeSpan.FromMilliseconds(50) });

        var fault = await Assert.ThrowsAsync<DatasetException>(() => RunAsync(job));

        Assert.StartsWith("rows:1: the program has given no row for", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_file_takes_rows_as_data_on_board_and_each_run_reads_each_dataset_once_and_alone()
    {
        var reads = new ConcurrentQueue<string>();
        var options = new FlameEdgeJobOptions { Folder = _folder["out"], Overrides = { ["rounds.count"] = "3" } };
        foreach (var file in Presses.Files.Order(StringComparer.Ordinal))
        {
            options.AddRows($"log-{NameOf(file)}", "state", ReadAsync(file));
        }

        await File.WriteAllTextAsync(
            _folder["job.yaml"],
            JobOf("""{ name: logs, onBoard: "log-*", holdOut: 20%, standardize: pooled }"""),
            Token
        );
        using (var first = await FlameEdgeJob.RunAsync(_folder["job.yaml"], options, cancellationToken: Token))
        {
            Assert.InRange(first.Accuracy ?? 0, 0.9, 1);
        }

        using var second = await FlameEdgeJob.RunAsync(_folder["job.yaml"], options, cancellationToken: Token);

        Assert.Equal(12, reads.Count);
        Assert.All(reads.Chunk(2), static read => Assert.Equal(read[0], read[1]));
        Assert.Empty(Directory.GetFiles(_folder["out"], "flameedge-rows-*"));

        async IAsyncEnumerable<PressRow> ReadAsync(string file)
        {
            reads.Enqueue(file);
            foreach (var row in PressRow.Of(file))
            {
                await Task.Yield();
                yield return row;
            }

            reads.Enqueue(file);
        }
    }

    [Fact]
    public async Task A_named_dataset_without_held_out_rows_gets_the_common_scale()
    {
        var options = new FlameEdgeJobOptions();
        options.AddRows("log", "state", Presses.Files.SelectMany(PressRow.Of).ToAsyncEnumerable(), static rows =>
            rows.Ignore.Add("Pressure")
        );
        await File.WriteAllTextAsync(_folder["job.yaml"], JobOf("{ name: log, standardize: pooled }"), Token);

        using var result = await FlameEdgeJob.RunAsync(_folder["job.yaml"], options, cancellationToken: Token);

        Assert.Equal(3, result.Model.Features.Count);
        var rows = Presses.Rows(Presses.Files[0]).ToList();
        Assert.InRange(rows.Count(row => result.Model.Predict(row).Class == (string?)row["state"]), 0.8 * rows.Count, rows.Count);
    }

    [Theory]
    [InlineData("""{ name: logs, onBoard: "mill-*" }""", "'mill-*' matches no dataset of AddRows; there are log")]
    [InlineData("{ name: other, path: other.csv, label: state }", "the job names no dataset of AddRows")]
    [InlineData("{ name: log, path: log.csv, label: state }", "dataset 'log' has a source in the job")]
    public async Task Rows_that_a_job_would_not_use_are_refused(string entry, string message)
    {
        var options = new FlameEdgeJobOptions().AddRows("log", "state", AsyncEnumerable.Empty<PressRow>());
        await File.WriteAllTextAsync(_folder["job.yaml"], JobOf(entry), Token);

        var fault = await Assert.ThrowsAsync<TopologyException>(() =>
            FlameEdgeJob.RunAsync(_folder["job.yaml"], options, cancellationToken: Token)
        );

        Assert.Contains(message, fault.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("path", "other.csv")]
    [InlineData("csv.separator", ";")]
    [InlineData("window.samples", "many")]
    public void A_setting_that_cannot_take_effect_is_refused_at_once(string key, string value)
    {
        var fault = Assert.Throws<ArgumentException>(() =>
            new FlameEdgeJobOptions().AddRows("log", "state", AsyncEnumerable.Empty<PressRow>(), rows => rows.Settings[key] = value)
        );

        Assert.Contains(key, fault.Message, StringComparison.Ordinal);
    }

    private static RowsJobOptions FewTrees() =>
        new()
        {
            Model = new() { Kind = "trees", Trees = 8 },
        };

    private static string NameOf(string file) => Path.GetFileNameWithoutExtension(file);

    private static string JobOf(string entry) =>
        $$"""
            job: presses
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{{entry}}]
            model: { kind: softmax }
            training: { learningRate: 0.5 }
            rounds: { count: 5 }
            """;

    private static IAsyncEnumerable<Dictionary<string, object?>> Rows(Func<int, Dictionary<string, object?>> row) =>
        Enumerable.Range(0, 100).Select(row).ToAsyncEnumerable();

    private static Task<FlameEdgeResult> RunAsync(JobSpec job) =>
        FlameEdgeJob.RunAsync(job, new() { Simulate = true }, cancellationToken: Token);
}
