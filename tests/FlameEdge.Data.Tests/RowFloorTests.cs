using System.Text.Json;
using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>What an agent reports and loads of rows that are too few.</summary>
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

    // All later messages are made of the report and the loaded rows.
    [Fact]
    public void The_report_and_the_rows_do_not_depend_on_what_fewer_than_five_rows_hold() =>
        Gen.Select(Gen.Int[1, 4], Gen.Int[5, 30], Gen.Int[0, 9].Select(static tenths => tenths / 10.0))
            .Seeded()
            .Sample(
                (few, many, holdOut) =>
                {
                    Assert.Equal(Sent("Adler", "1289.125"), Sent("Zobel", "-4711.5"));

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
    public void A_category_beside_the_found_columns_names_only_texts_of_five_rows()
    {
        var dataset = DatasetOf([.. Rows(4, "#,#,Adler,ok"), .. Rows(5, "#,#,steel,ok"), .. Rows(30, "#,#,brass,worn")]);
        dataset = dataset with { Source = dataset.Source! with { Features = [], Categories = ["material"] } };

        Assert.Equal(["brass", "steel"], DescriptionOf(dataset).Features[^1].Values!);
        Assert.DoesNotContain("Adler", TextOf(dataset), StringComparison.Ordinal);
    }

    [Fact]
    public void A_stored_description_with_two_spellings_of_a_class_keeps_them_apart()
    {
        var dataset = DatasetOf([.. Rows(6, "#,#,steel,OK"), .. Rows(7, "#,#,steel,ok"), .. Rows(8, "#,#,brass,worn")]);
        var stored = DescriptionOf(dataset) with { Classes = ["OK", "ok", "worn"] };

        Assert.Equal([6, 7, 8], Counts(_loader.Load(dataset, stored).Rows));
        Assert.Equal([13, 8], Counts(Load(dataset)));

        static IEnumerable<int> Counts(Dataset rows) =>
            rows.Labels.ToArray().CountBy(static label => label).Select(static one => one.Value);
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
