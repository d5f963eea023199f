using FlameEdge.Hosting;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Files with a row only when the value changes.</summary>
public class HeldValuesTests : TimedFiles
{
    private static readonly int[] s_minutes = [0, 1, 2, 11, 40, 41, 300, 301, 302, 330];

    [Fact]
    public void A_value_counts_until_the_next_one_and_no_longer_than_hold()
    {
        var source = Changes() with { Ahead = TimeSpan.FromMinutes(30), Hold = TimeSpan.FromMinutes(29) };

        // At 70 and 71 the value of 41 is 29 and 30 minutes old. Nothing is known after 330.
        Assert.Equal([(0, 11), (1, 11), (2, 11), (11, 41), (40, 41), (300, 330)], Pairs(source));
    }

    [Fact]
    public void An_older_value_is_the_one_that_was_valid_then()
    {
        var source = Changes() with { Ahead = null, Lags = [Step], Hold = TimeSpan.FromHours(1) };

        Assert.Equal([(1, 11), (11, 40), (11, 41), (302, 330)], Pairs(source));
    }

    [Fact]
    public void Of_two_changes_at_one_time_the_second_counts_and_an_empty_cell_changes_nothing()
    {
        var source = Source([$"{At(0)},1", $"{At(3)},2", $"{At(3)},3", $"{At(5)},", $"{At(12)},4"]) with { Hold = TimeSpan.FromHours(1) };

        Assert.Equal([(1, 3)], Pairs(source));
    }

    [Fact]
    public void The_warning_names_the_key_only_if_most_rows_find_no_partner()
    {
        var few = Source([.. Steps(0, 1, 2), $"{At(21)},5", $"{At(22)},6", $"{At(23)},7", $"{At(24)},8", $"{At(25)},9"]);

        Assert.Contains("add 'hold' to the dataset", Warnings(few));
        Assert.Contains("add 'hold' to the dataset", Refusal(Changes() with { Ahead = TimeSpan.FromMinutes(100) }));
        Assert.DoesNotContain("hold", Warnings(Source(Steps(0, 1, 2, 3))));
    }

    [Fact]
    public void A_model_holds_values_as_its_job_did()
    {
        var model = ModelOf(Dataset(Changes() with { Hold = TimeSpan.FromHours(1) }));

        var file = MeasuredFile.Read(FileOf([$"{At(0)},5", $"{At(55)},6", $"{At(56)},7", $"{At(200)},8"]), model);

        Assert.Equal([float.NaN, 5, 5, float.NaN], OlderLevels(file));
    }

    [Fact]
    public void A_job_has_the_key_only_beside_ahead_or_lags_and_resumes_only_with_the_same_value()
    {
        var job = JobTexts.Sound(Job(""" "ahead": "1h", "hold": "12h" """));
        var other = JobTexts.Sound(Job(""" "ahead": "1h", "hold": "6h" """));

        Assert.Equal(TimeSpan.FromHours(12), job.Datasets.Values.Single().Source!.Hold);
        Assert.NotEqual(JobFingerprint.Of(Expansion.Expand(job)), JobFingerprint.Of(Expansion.Expand(other)));
        Assert.Contains("hold is only used by 'ahead' and 'lags'", string.Join('\n', JobTexts.Read(Job(""" "hold": "12h" """)).Found.All));
    }

    private static string Job(string keys) =>
        $$"""
            {
              "job": "tank", "predict": "number", "model": { "kind": "softmax" },
              "topology": {
                "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
                "channels": [ { "name": "param", "pair": [ "trainer", "aggregator" ] } ]
              },
              "datasets": [ { "name": "tank", "path": "tank.csv", "label": "level", {{keys}} } ]
            }
            """;

    // The level is the minute at which it was set.
    private SourceSpec Changes() => Source(s_minutes.Select(minute => $"{At(minute)},{minute}"));
}
