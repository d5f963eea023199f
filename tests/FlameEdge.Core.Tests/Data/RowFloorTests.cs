using System.Text.Json;
using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Data;

/// <summary>What an agent reports, loads and scores of rows that are too few.</summary>
public sealed class RowFloorTests : TemporaryFiles
{
    private static readonly DatasetSpec s_floored = new()
    {
        Id = new("d"),
        Floor = RowFloor.Usual,
        ReportsSums = true,
        Standardize = new() { Kind = "pooled" },
    };

    private readonly DatasetLoader _loader = new(cacheBytes: 0);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    // All later messages are made of the report and the loaded rows.
    [Fact]
    public void The_report_and_the_rows_do_not_depend_on_what_fewer_than_five_rows_hold() =>
        Gen.Select(Gen.Int[1, 4], Gen.Int[5, 30], Gen.Int[0, 9].Select(static tenths => tenths / 10.0))
            .Seeded()
            .Sample(
                (few, many, holdOut) =>
                {
                    Assert.Equal(Sent("Adler", "1289.125"), Sent("Zobel", "-7.5"));

                    string Sent(string name, string value)
                    {
                        string[] rows =
                        [
                            .. Rows(few, $"{value},{value},steel,{name}"),
                            .. Rows(few, $"#,{value},{name},ok"),
                            .. Rows(many, "#,,steel,ok"),
                            .. Rows(many, "#,,brass,worn"),
                        ];
                        return TextOf(DatasetOf(rows) with { HoldOut = holdOut });
                    }
                },
                iter: 40,
                threads: 1
            );

    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    public void Data_that_the_floor_leaves_alone_keep_their_bits(double holdOut)
    {
        var dataset = DatasetOf([.. Rows(6, "#,#,steel,ok"), .. Rows(30, "#,1,brass,worn")]) with { HoldOut = holdOut };

        Assert.Equal(TextOf(dataset with { Floor = default }), TextOf(dataset));
    }

    [Theory]
    [InlineData(4, 0.2, 0, 0, 4)]
    [InlineData(5, 0.2, 5, 0, 0)]
    [InlineData(6, 0.2, 5, 1, 0)]
    [InlineData(10, 0.9, 5, 5, 0)]
    public void A_class_is_counted_before_the_split_and_learned_from_five_rows(
        int rows,
        double holdOut,
        int learned,
        int held,
        int withheld
    )
    {
        var dataset = DatasetOf([.. Rows(50, "#,#,steel,ok"), .. Rows(rows, "#,#,steel,worn")]) with { HoldOut = holdOut };

        Assert.Equal(
            (learned, held, withheld),
            (Load(dataset).Labels.Span.Count(1), Load(dataset, isScored: true).Labels.Span.Count(1), _loader.Survey(dataset).Withheld)
        );
    }

    [Fact]
    public void Rows_are_counted_after_the_jobs_conditions()
    {
        var dataset = DatasetOf(Rows(50, "#,#,steel,ok"));

        var error = Assert.Throws<DatasetException>(() =>
            _loader.Survey(
                dataset with
                {
                    Source = dataset.Source! with
                    {
                        Rows = new() { First = 17, Count = 1 },
                    },
                }
            )
        );

        Assert.Equal(
            "dataset 'd' has 1 row, and this gateway sends nothing that rests on fewer than 5 rows ('leastRows' in its owner's policy). "
                + "Select more rows",
            error.ForOthers
        );
    }

    [Fact]
    public void A_scale_is_not_taken_from_a_pool_of_few_rows()
    {
        var dataset = DatasetOf(Rows(50, "#,#,steel,ok")) with { ReportsSums = false };
        var pool = new StandardizeSpec { Kind = "pooled", Pool = [dataset.Source! with { Rows = new() { Count = 1 } }] };

        Assert.Throws<DatasetException>(() => _loader.Complete(dataset with { Standardize = pool }, DescriptionOf(dataset)));
    }

    [Fact]
    public void A_stored_run_leaves_out_a_small_class_and_keeps_the_numbers_of_the_others()
    {
        var dataset = DatasetOf([.. Rows(5, "#,#,steel,a"), .. Rows(4, "#,#,steel,b"), .. Rows(5, "#,#,steel,c")]);
        var plain = dataset with { Source = dataset.Source! with { Features = [new() { Column = "x" }] }, Standardize = new() };
        int[] labels = [0, 0, 0, 0, 0, 2, 2, 2, 2, 2];

        Assert.Equal(labels, _loader.Load(dataset, DescriptionOf(dataset with { Floor = default })).Rows.Labels.ToArray());
        Assert.Equal(labels, _loader.LoadReleased(plain).Labels.ToArray());
    }

    [Fact]
    public void A_worker_that_describes_its_file_alone_keeps_the_places_of_withheld_names()
    {
        var report = _loader.Survey(DatasetOf([.. Rows(5, "#,#,alu,a"), .. Rows(4, "#,#,brass,b"), .. Rows(5, "#,#,steel,c")]));

        var description = OwnNames.Withhold(DataDescription.Of([OwnNames.Restore(report)]), report);

        Assert.Equal(["a", "(withheld 2)", "c"], description.Classes);
        Assert.Equal(["alu", "(withheld 2)", "steel"], description.Features[^1].Values);
    }

    [Fact]
    public void A_canoe_site_loads_a_small_class_that_the_job_lists_and_names_no_other()
    {
        var dataset = DatasetOf([.. Rows(5, "#,#,steel,ok"), .. Rows(1, "#,#,steel,leak"), .. Rows(2, "#,#,steel,Adler")]);
        dataset = dataset with { Source = dataset.Source! with { ClassNames = ["ok", "leak"] } };

        var loaded = _loader.Load(dataset with { KeepsSmallClasses = true }, DescriptionOf(dataset));

        Assert.Equal([0, 0, 0, 0, 0, 1], loaded.Rows.Labels.ToArray());
        Assert.Equal(["d: 2 rows of small classes left out; the job's classes are ok, leak."], loaded.WarningsForOthers);
    }

    [Fact]
    public void An_error_does_not_name_a_recording_or_its_folder()
    {
        Directory.CreateDirectory(Missing("sound/Adler"));
        Write("sound/Adler/1.wav", new WavBytes().Of(new double[64]));
        Write("sound/Adler/2.wav", new WavBytes(RateHz: 16000).Of(new double[64]));
        var source = new SourceSpec
        {
            Format = "wav",
            Paths = [Missing("sound")],
            Window = new() { Samples = 16 },
        };

        var error = Assert.Throws<DatasetException>(() => _loader.Survey(s_floored with { Source = source }));

        Assert.Contains("Adler", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Adler", error.ForOthers, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Telemetry_withholds_the_rows_of_a_small_class_and_keeps_them()
    {
        var settings = new TelemetrySettings
        {
            Name = "d",
            Filter = "saws/+",
            Fields = ["x"],
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Classes = ["ok", "belt"],
        };
        var state = new MemoryStateStore();
        foreach (var (hour, name, value, count) in new[] { (0, "ok", 2f, 5), (1, "belt", 1289f, 4) })
        {
            var times = Enumerable.Range(0, count).Select(second => DateTimeOffset.UnixEpoch.AddHours(hour).AddSeconds(second)).ToList();
            await new AnswerRows(state, "d", RowForm.Of(settings)).PutAsync(
                new("all", times[0], times[^1], []) { Class = name },
                [.. times.Select(time => new HistoryRow(time, [value], false))],
                Token
            );
        }

        await using var collector = new TelemetryCollector(new TestFeed(), state, new FakeTimeProvider(), static _ => { });
        await collector.ApplyAsync([settings], Token);
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(_loader));

        var report = (await datasets.SurveyAsync(s_floored, Token))!;
        var description = DataDescription.Of([report]);

        Assert.Equal([new("ok", 5), new("belt", 0)], report.Classes);
        Assert.Equal((4, 2), (report.Withheld, description.Features[0].Mean![0]));
        Assert.Equal(new int[5], (await datasets.LoadAsync(s_floored, description, Token)).Rows.Labels.ToArray());
        Assert.Equal(4, (await collector.StatusAsync(Token))[0].RowsByClass["belt"]);
    }

    [Theory]
    [InlineData(6, 3, 6, 0)]
    [InlineData(3, 3, 0, 0)]
    [InlineData(5, 5, 5, 5)]
    public void Small_classes_count_in_the_totals_of_a_score_and_in_no_table(int first, int second, int firstShown, int secondShown)
    {
        int[] labels = [.. Enumerable.Repeat(0, first), .. Enumerable.Repeat(1, second)];
        var rows = new Dataset("d", [1], 2, new float[labels.Length], labels);
        using var model = new SoftmaxEngine().Open(TestModels.Softmax, rows);

        var score = model.Evaluate(rows, RowFloor.Usual, Token);
        var received = HeldScore.Read(HeldScore.Of("run", score).ToMessage(1));

        Assert.Equal((first + second, first), (received.Rows, received.Right));
        Assert.Equal([firstShown, secondShown], received.Matrix!.Classes.Select(static one => one.Rows));
        Assert.NotNull(received.Thresholds);
    }

    [Fact]
    public void A_score_of_numbers_shows_no_bin_with_few_rows()
    {
        var measured = new MeasuredLabels(new double[] { 1, 1, 1, 1, 1, 3 }, []) { Labels = [new("y", null, 0, 1)] };
        var rows = new Dataset("d", [1], 1, new float[6], new int[6]) { Measured = measured };
        using var model = new SoftmaxEngine().Open(TestModels.Softmax, rows, new() { PredictsNumbers = true, Loss = LossKind.Huber });

        var received = HeldScore.Read(HeldScore.Of("run", model.Evaluate(rows, RowFloor.Usual, Token)).ToMessage(1));

        Assert.Equal((6, 5), (received.Numbers![0].Errors.Count, received.Numbers[0].Matrix!.Rows));
    }

    [Theory]
    [InlineData(20, 0.2, 0)]
    [InlineData(20, 0.25, 5)]
    [InlineData(20, 0.9, 15)]
    public void A_personal_model_learns_and_scores_at_least_five_rows(int count, double share, int held)
    {
        var rows = new Dataset("d", [1], 1, new float[count], new int[count]);

        Assert.Equal(held, RowSplit.Of(rows, share, seed: 1, RowFloor.Usual).HeldOut.Count);
    }

    // Each # becomes a number that changes from row to row.
    private static string[] Rows(int count, string cells) =>
        [.. Enumerable.Range(0, count).Select(row => cells.Replace("#", $"{row * row % 7}", StringComparison.Ordinal))];

    private DatasetSpec DatasetOf(string[] rows) =>
        s_floored with
        {
            Source = new()
            {
                Format = "csv",
                Paths = [Write("rows.csv", string.Join('\n', rows.Prepend("x,spare,material,state")))],
                Label = "state",
                Features = [new() { Column = "x" }, new() { Column = "spare" }, new() { Column = "material", Kind = "category" }],
            },
        };

    private DataDescription DescriptionOf(DatasetSpec dataset) => DataDescription.Of([_loader.Survey(dataset)]);

    private Dataset Load(DatasetSpec dataset, bool isScored = false) =>
        _loader.Load(dataset with { IsScored = isScored }, DescriptionOf(dataset)).Rows;

    private string TextOf(DatasetSpec dataset)
    {
        var report = _loader.Survey(dataset);
        var rows = Load(dataset);
        var sent = report with { Warnings = report.WarningsForOthers };
        return JsonSerializer.Serialize(
            new
            {
                sent,
                report.FloorNotes,
                Features = rows.Features.ToArray(),
                Labels = rows.Labels.ToArray(),
            }
        );
    }
}
