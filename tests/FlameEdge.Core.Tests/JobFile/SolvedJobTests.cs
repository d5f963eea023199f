using System.Text.Json;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Testing;

namespace FlameEdge.Tests.JobFile;

/// <summary>The defaults of a job with a solved last layer, and what it cannot have.</summary>
public sealed class SolvedJobTests
{
    [Theory]
    [InlineData("", 1)]
    [InlineData(""" "predict": "input", """, 2)]
    public void The_key_alone_gives_the_rounds(string predict, int rounds)
    {
        var job = JobTexts.Sound(Star(predict));

        Assert.Equal((rounds, TimeSpan.FromHours(1)), (job.Rounds.Count, job.Rounds.Deadline));
    }

    [Theory]
    [InlineData("solved", 60)]
    [InlineData("scaled", 10)]
    public void A_fleet_does_not_shorten_the_deadline_of_a_solved_layer(string lastLayer, int minutes)
    {
        var text = Star().Replace("solved", lastLayer, StringComparison.Ordinal);

        var onFleet = FleetRounds.AddTo(JsonElement.Parse(text), JobTexts.Sound(text));

        Assert.Equal(TimeSpan.FromMinutes(minutes), JobTexts.Sound(onFleet.GetRawText()).Rounds.Deadline);
    }

    [Theory]
    [InlineData(""" "training": { "epochs": 3 }, """, "", "", "training.epochs")]
    [InlineData(""" "optimizer": "fedadam", """, "", "", "optimizer")]
    [InlineData(""" "secureAggregation": {}, """, "", "", "secureAggregation")]
    [InlineData(""" "privacy": { "kind": "server", "clip": 1, "noise": 1, "epsilon": 100 }, """, "", "", "privacy")]
    [InlineData(""" "robust": "median", """, "", "", "robust")]
    [InlineData(""" "rounds": { "count": 5 }, """, "", "", "complete after round 1")]
    [InlineData("", """, "trainLast": 2""", "", "model.trainLast")]
    [InlineData("", "", """, "codec": { "up": "bfloat16" }""", "bfloat16")]
    [InlineData("", "", """, "codec": { "down": "int8" }""", "int8")]
    public void What_needs_gradient_steps_is_refused_and_works_with_a_scaled_layer(string job, string model, string channel, string named)
    {
        var text = Star(job, model, channel);

        var problems = JobTexts.Read(text).Found.All.Select(static problem => $"{problem}");

        Assert.Contains(problems, one => one.Contains(named, StringComparison.Ordinal) && one.Contains("scaled", StringComparison.Ordinal));
        Assert.Equal("scaled", JobTexts.Sound(text.Replace("solved", "scaled", StringComparison.Ordinal)).Model?.LastLayer);
    }

    private static string Star(string job = "", string model = "", string channel = "") =>
        $$"""
            { "job": "star", {{job}} "datasets": [{ "name": "parts", "devices": ["a", "b", "c"], "path": "{device}", "format": "images" }],
              "model": { "kind": "onnx", "path": "net.onnx", "lastLayer": "solved"{{model}} }, "topology": {
              "roles": [{ "name": "t", "isDataConsumer": true }, { "name": "a" }],
              "channels": [{ "name": "p", "pair": ["t", "a"]{{channel}} }] } }
            """;
}
