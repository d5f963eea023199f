using FlameEdge.Diagnostics;
using FlameEdge.LiteDb;
using FlameEdge.Rounds;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.FromCode;

/// <summary>Jobs of a program choose from their rows when they run.</summary>
public sealed class OpenJobTests : IDisposable
{
    private readonly Testing.TemporaryFolder _folder = new();

    private enum Material
    {
        Steel,
        Alu,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("found", "Force,Material,Shift")]
    [InlineData("none", "Force")]
    [InlineData("ignored", "Force,Material")]
    [InlineData("named", "Force,Shift")]
    [InlineData("numbers", "Force")]
    public async Task Enums_and_texts_are_categories_unless_an_option_decides(string how, string features)
    {
        RowsJobOptions options = how switch
        {
            "none" => new() { Settings = { ["categories"] = "none" } },
            "ignored" => new() { Ignore = { "Shift" } },
            "named" => new() { Categories = { "Shift" } },
            "numbers" => new() { Features = { "Force" } },
            _ => new(),
        };
        options.Model = new() { Kind = "trees", Trees = 10 };

        using var result = await RunAsync(FlameEdgeJob.FromRows(Parts(2), "State", options));

        Assert.Equal(features.Split(','), result.Model.Features);
        Assert.Equal(features.Contains("Material", StringComparison.Ordinal), result.Accuracy == 1);
    }

    [Theory]
    [InlineData(null, "force,material,shift")]
    [InlineData(new string[0], "force")]
    [InlineData(new[] { "shift" }, "force,shift")]
    public async Task Files_give_the_categories_that_the_program_names_or_else_all(string[]? categories, string features)
    {
        var lines = await Parts(2).Select(static part => $"{(int)part.Force},{part.Material},{part.Shift},{part.State}").ToListAsync(Token);
        await File.WriteAllLinesAsync(_folder["parts.csv"], lines.Prepend("force,material,shift,state"), Token);

        using var result = await RunAsync(FlameEdgeJob.FromCsv([_folder["parts.csv"]], "state", rounds: 1, categories: categories));

        Assert.Equal(features.Split(','), result.Model.Features);
    }

    [Theory]
    [InlineData("{ kind: softmax }", "Force,Material")]
    [InlineData("{ kind: softmax, input: [1] }", "Force")]
    public async Task A_job_file_learns_from_the_enums_of_added_rows_if_its_model_takes_them(string model, string features)
    {
        await File.WriteAllTextAsync(
            _folder["job.yaml"],
            $$"""
            job: parts
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: parts, standardize: pooled }]
            model: {{model}}
            rounds: { count: 1 }
            """,
            Token
        );
        var options = new FlameEdgeJobOptions().AddRows("parts", "State", Parts(2));

        using var result = await FlameEdgeJob.RunAsync(_folder["job.yaml"], options, cancellationToken: Token);

        Assert.Equal(features.Split(','), result.Model.Features);
    }

    [Fact]
    public async Task A_run_resumes_with_its_categories_although_the_rows_have_changed()
    {
        var options = new RowsJobOptions { Model = new() { Kind = "mlp" } };
        var first = FlameEdgeJob.FromRows(Parts(2), "State", options);
        (await RunAsync(first with { Rounds = first.Rounds with { Count = 1 } })).Dispose();

        // By itself, a column with one text is no category.
        using var result = await RunAsync(FlameEdgeJob.FromRows(Parts(1), "State", options), isResume: true);

        Assert.Equal(["Force", "Material", "Shift"], result.Model.Features);
        Assert.InRange(result.Accuracy ?? 0, 0.9, 1);
    }

    [Fact]
    public async Task A_linear_run_of_an_earlier_release_resumes_as_one()
    {
        (await RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state", rounds: 2))).Dispose();
        await ForgetJobAsync();

        using var result = await RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state"), isResume: true);

        Assert.Equal(20, LastRound());
    }

    [Fact]
    public async Task A_run_does_not_resume_with_another_model()
    {
        (await RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state", rounds: 2))).Dispose();

        var refusal = await Assert.ThrowsAsync<TopologyException>(() =>
            RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state"), isResume: true)
        );

        Assert.Contains("another kind of model", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Sites_that_lack_classes_take_single_steps_unless_the_program_sets_the_optimizer(bool isSet)
    {
        var sites = Enumerable
            .Range(0, 2)
            .ToDictionary(static at => $"site-{at}", static at => Parts(2).Where(part => part.State == "ok" || at == 0));
        var job = FlameEdgeJob.FromRows(sites, "State", new() { Model = new() { Kind = "mlp" } });

        using var result = await RunAsync(isSet ? job with { Optimizer = new() } : job);

        Assert.Equal(isSet, TakesWholeEpochs());
    }

    [Theory]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public async Task A_few_stray_labels_on_one_site_do_not_change_the_recipe(int strays, bool isUsual)
    {
        var sites = Enumerable
            .Range(0, 2)
            .ToDictionary(
                static at => $"site-{at}",
                at => Parts(2).Select((part, row) => at == 0 && row < strays ? part with { State = "okk" } : part)
            );

        using var result = await RunAsync(FlameEdgeJob.FromRows(sites, "State", new() { Model = new() { Kind = "mlp" } }));

        Assert.Equal(isUsual, TakesWholeEpochs());
    }

    [Theory]
    [InlineData("usual", true)]
    [InlineData("off", false)]
    [InlineData("count", false)]
    [InlineData("stored", false)]
    public async Task Trees_end_on_all_rows_unless_the_program_or_a_stored_run_decides(string how, bool learnsAll)
    {
        var job = FlameEdgeJob.FromRows(Parts(2), "State", new() { Model = new() { Kind = "trees" } });
        if (how == "stored")
        {
            var former = FlameEdgeJob.FromRows(
                Parts(2),
                "State",
                new()
                {
                    Model = new() { Kind = "trees", Trees = 195 },
                }
            );
            (await RunAsync(former with { Rounds = former.Rounds with { Count = 8 } })).Dispose();
            await ForgetJobAsync();
        }

        var rounds = how switch
        {
            "off" => job.Rounds with { WithHeldOut = 0 },
            "count" => job.Rounds with { Count = 20 },
            _ => job.Rounds,
        };
        (await RunAsync(job with { Rounds = rounds }, isResume: how == "stored")).Dispose();

        var records = JobResult.Read(Path.Combine(_folder["out"], "result.json")).Rounds;
        Assert.Equal(learnsAll, records[^1].Samples > records[0].Samples);
    }

    private static IAsyncEnumerable<Part> Parts(int materials) =>
        AsyncEnumerable
            .Range(0, 200)
            .Select(row =>
            {
                var (material, force) = ((Material)(row % materials), 20.5 + (row * 3 % 5 * 10));
                return new Part(
                    force,
                    material,
                    row % 3 == 0 ? "night" : "day",
                    force < (material == Material.Steel ? 55 : 35) ? "ok" : "scrap"
                );
            });

    // Release 0.6.0 left the same state, without this document.
    private async Task ForgetJobAsync()
    {
        await using var state = LiteDbStateStore.Open(Path.Combine(_folder["out"], "state"), NullLogger.Instance);
        await state.CommitAsync([new("run", "job", null, IsManifest: true)], Token);
    }

    // Whole epochs end by round 20. Single steps stop only after 20 rounds without a gain, so never before round 21.
    private bool TakesWholeEpochs() => LastRound() <= 20;

    private int LastRound() => JobResult.Read(Path.Combine(_folder["out"], "result.json")).Rounds[^1].Round;

    private Task<FlameEdgeResult> RunAsync(JobSpec job, bool isResume = false) =>
        FlameEdgeJob.RunAsync(
            job,
            new()
            {
                Folder = _folder["out"],
                Resume = isResume,
                Simulate = true,
            },
            cancellationToken: Token
        );

    private sealed record Part(double Force, Material Material, string Shift, string State);
}
