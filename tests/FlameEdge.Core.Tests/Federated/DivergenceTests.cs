using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

public sealed class DivergenceTests : TemporaryFiles
{
    [Theory]
    [InlineData(
        90000,
        "learning diverged, because 'pressure' has values up to 90003: write standardize: pooled in the datasets, or lower training.learningRate (50)"
    )]
    [InlineData(20, "learning diverged: lower training.learningRate (50)")]
    public async Task A_loss_that_runs_away_names_the_feature_and_the_remedy(int pressure, string expected)
    {
        var plan = TestJobs.Flat(
            2,
            new()
            {
                Count = 3,
                MaxFailures = 2,
                LargestValue = 64,
                Deadline = LongRounds.Deadline,
                Patience = TimeSpan.FromSeconds(20),
            },
            new()
            {
                LearningRate = 50,
                Steps = 5,
                BatchSize = null,
            }
        );
        var path = Write(
            "presses.csv",
            "hour,pressure,state\n"
                + string.Concat(Enumerable.Range(0, 40).Select(row => $"{row % 24},{pressure + (row * 7 % 4)},{row * 7 % 4 / 2}\n"))
        );
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [path],
            Label = "state",
            Features =
            [
                new()
                {
                    Column = "hour",
                    Kind = "cycle",
                    Period = 24,
                },
                new() { Column = "pressure" },
            ],
        };
        plan = new(
            plan.Job with
            {
                Datasets = plan.Job.Datasets.ToDictionary(entry => entry.Key, entry => entry.Value with { Source = source }),
            },
            plan.Workers
        );

        var error = await Assert.ThrowsAsync<JobFailedException>(() =>
            new InMemoryJob(plan) { Datasets = new FileDatasets(new()) }.RunAsync(TestContext.Current.CancellationToken)
        );

        Assert.Equal(expected, error.Message);
    }

    // ln 2 = 0.69 is what guessing between two classes has.
    [Theory]
    [InlineData(250.0, 0.5, true)]
    [InlineData(double.NaN, 0.5, true)]
    [InlineData(0.9, 0.5, false)]
    [InlineData(9.0, 0.99, false)]
    public void A_completed_job_whose_loss_ran_away_says_so(double loss, double accuracy, bool isDiverged)
    {
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Loss = loss,
            Accuracy = accuracy,
        };
        var rows = new Dataset("test", [2], 2, new float[] { 21, 101_325, 22, 1 }, new[] { 0, 1 });

        Assert.Equal(
            isDiverged
                ? "learning diverged, because feature 1 has values up to 101325: write standardize: pooled in the datasets, or "
                    + "lower training.learningRate (0.1)"
                : null,
            FlameEdge.Federated.Divergence.Of(round, rows, null, 0.1)
        );
    }

    [Fact]
    public void An_update_that_overflowed_counts_as_out_of_range() =>
        Assert.StartsWith(
            "learning diverged",
            Divergence(
                new WorkerVerdict
                {
                    Worker = "trainer_0",
                    Verdict = Verdict.Refused,
                    Reason = "the payload holds values that are not finite",
                }
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void Other_failures_keep_their_own_remedies() =>
        Assert.Null(
            Divergence(
                new()
                {
                    Worker = "trainer_0",
                    Verdict = Verdict.Refused,
                    Reason = "it was not selected for this round",
                },
                new() { Worker = "trainer_1", Verdict = Verdict.Absent }
            )
        );

    private static string? Divergence(params WorkerVerdict[] verdicts) =>
        FlameEdge.Federated.Divergence.Of(
            new RoundResult
            {
                Round = 1,
                Outcome = RoundOutcome.NoQuorum,
                Base = "",
                Model = "",
                Verdicts = verdicts,
            },
            null,
            null,
            0.1
        );
}
