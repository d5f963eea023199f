using System.Globalization;
using FlameEdge.Cli.Operating;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>Who learns a number reads of errors in its unit, and nothing of classes.</summary>
public sealed class NumberWordsTests : IDisposable
{
    private static readonly string[] s_wrong = ["accuracy", "class", "nats"];
    private static readonly JobStatus s_classes = new()
    {
        Job = "presses",
        Generation = "g",
        State = JobPhase.Running,
        Accuracy = 0.5,
        EvaluationRows = 9,
        Controller = "c",
        Epoch = 1,
    };
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_run_and_its_comparison_speak_of_errors()
    {
        File.WriteAllLines(
            _folder["meter.csv"],
            [
                "load,power",
                .. Enumerable
                    .Range(0, 40)
                    .Select(row => string.Create(CultureInfo.InvariantCulture, $"{row % 9},{100.5 + (10 * (row % 9)) + (row % 2)}")),
            ]
        );
        await File.WriteAllTextAsync(
            _folder["job.yaml"],
            """
            job: meter
            predict: number
            backend: memory
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: meter, path: meter.csv, label: { column: power, unit: kW }, holdOut: 20%, standardize: pooled }]
            model: { kind: linear }
            training: { loss: mean-squared, learningRate: 0.3, steps: 20 }
            rounds: { count: 2 }
            """,
            TestContext.Current.CancellationToken
        );

        var run = await Outcome.OfAsync("run", _folder["job.yaml"], "--out", _folder["out"]);
        var compared = await Outcome.OfAsync("compare", _folder["out"]);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
        Assert.Contains("meter: completed after 2 rounds, power error 0.", run.Output, StringComparison.Ordinal);
        Assert.Contains(" kW ", compared.Output, StringComparison.Ordinal);
        Assert.All(s_wrong, word =>
            Assert.DoesNotContain(
                word,
                (run.Output + run.Error + compared.Output).Replace(_folder.Path, "", StringComparison.Ordinal),
                StringComparison.OrdinalIgnoreCase
            )
        );
    }

    [Fact]
    public void A_list_of_jobs_has_a_heading_that_fits_all()
    {
        var numbers = s_classes with { Job = "meters", Accuracy = null, Numbers = [new("power", "kW", 9, 2, 3, null)] };

        Assert.Contains("accuracy", TextOf(s_classes), StringComparison.Ordinal);
        Assert.DoesNotContain("accuracy", TextOf(s_classes, numbers), StringComparison.Ordinal);
        Assert.Contains("power error 2.00 kW on 9 rows", TextOf(s_classes, numbers), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4, null, "on 9 rows of 4 of 20 trainers")]
    [InlineData(20, 7, "on 9 rows in round 7")]
    public void A_score_names_its_trainers_or_its_round_if_it_is_not_the_newest_of_all(int scored, int? round, string words)
    {
        var status = s_classes with { Coverage = new(scored, 20) { Round = round } };

        Assert.Contains(words, TextOf(status), StringComparison.Ordinal);
        Assert.Contains(words, JobViews.Line(status), StringComparison.Ordinal);
    }

    private static string TextOf(params JobStatus[] jobs)
    {
        using var output = new StringWriter();
        JobViews.WriteAll(output, [.. jobs.Select(status => new FleetJob(status))], isJson: false);
        return output.ToString();
    }
}
