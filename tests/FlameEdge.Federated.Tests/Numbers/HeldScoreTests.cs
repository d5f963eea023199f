using System.Buffers;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Numbers;

/// <summary>The message with which a device tells how far a model is off on its own rows.</summary>
public class HeldScoreTests
{
    private static readonly string s_sound = TextOf(HeldScore.Of("run", ScoreOf([1, 2, 30], [1.5f, 0, 1])).ToMessage(1));

    [Fact]
    public void It_comes_through_whole_and_in_few_bytes()
    {
        var sent = HeldScore.Of(
            "run",
            ScoreOf([.. Enumerable.Range(0, 60).Select(row => row / 7.0)], [.. Enumerable.Range(0, 60).Select(row => row / 6f)])
        );

        var message = sent.ToMessage(1);

        Assert.Equal(sent.Numbers, HeldScore.Read(message).Numbers);
        Assert.InRange(message.Body.Length, 100, 1500);
    }

    [Theory]
    [InlineData("\"matrix\":[", "\"matrix\":[1156,1,")]
    [InlineData("\"matrix\":[", "\"matrix\":[-1,1,")]
    [InlineData("\"matrix\":[", "\"matrix\":[1,")]
    [InlineData("\"matrix\":[", "\"matrix\":[0,-1,")]
    [InlineData("\"matrix\":[", "\"matrix\":[0,5,")]
    [InlineData("\"matrix\":[", "\"matrix\":[\"a\",null,")]
    [InlineData("\"rows\":3", "\"rows\":4")]
    [InlineData("\"numbers\":[", "\"numbers\":[null,")]
    public void Counts_that_cannot_be_are_refused(string part, string other)
    {
        Assert.Contains(part, s_sound, StringComparison.Ordinal);
        Assert.Throws<PayloadException>(() =>
            HeldScore.Read(
                new()
                {
                    Kind = MessageKind.Data,
                    Round = 1,
                    Body = new(Encoding.UTF8.GetBytes(s_sound.Replace(part, other, StringComparison.Ordinal))),
                }
            )
        );
    }

    private static string TextOf(Message message) => Encoding.UTF8.GetString(message.Body.ToArray());

    private static EvaluationResult ScoreOf(double[] values, float[] outputs)
    {
        var data = new Dataset("rows", [1], 1, new float[values.Length], new int[values.Length])
        {
            Measured = new(values, []) { Labels = [new("power", "kW", 4, 2)] },
        };
        var counter = new ScoreCounter(new TrainingSpec { PredictsNumbers = true, Loss = LossKind.MeanSquared }, 1);
        foreach (var (row, output) in outputs.Index())
        {
            counter.Add([output], data, row);
        }

        return counter.ToResult();
    }
}
