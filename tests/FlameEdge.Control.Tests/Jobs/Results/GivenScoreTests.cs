using System.Text.Json;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>The score of a version whose file is scored again.</summary>
public sealed class GivenScoreTests
{
    [Theory]
    [InlineData(true, 0.73)]
    [InlineData(false, 1)]
    public void A_version_that_knows_its_held_out_rows_keeps_its_score(bool knowsHeldOut, double accuracy)
    {
        var predictor = new string('a', 64);
        var record = new JobRecord
        {
            Job = "presses",
            Generation = "1",
            Text = JsonElement.Parse("{}"),
        };
        var given = new StoredVersion { Source = new(new('b', 64), null, [], null, IsGiven: true) };
        var result = new ResultRecord { Name = "aggregator_0" };
        result.Versions.AddRange(given, new StoredVersion { Predictor = predictor, Score = ModelScore.Of(0.73, null) });

        VersionChanges.Made(record, result, given, new(predictor, Score: ModelScore.Of(1, null)) { KnowsHeldOut = knowsHeldOut });

        Assert.Equal(accuracy, Assert.Single(result.Versions).Score?.Accuracy);
    }
}
