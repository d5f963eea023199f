using System.Collections;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Tests.Predicting;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;

namespace FlameEdge.Onnx.Tests;

public sealed class DisposalTests() : DisposalContract(new OnnxEngine())
{
    private static readonly DataDescription s_rows = new() { Classes = ["healthy", "worn"], Features = [new() { Column = "x mean" }] };

    [Fact]
    public void A_running_prediction_finishes_and_later_ones_are_refused()
    {
        using var model = new LearnedModel(s_rows);
        var predictor = model.Open();
        var row = new MeasuredRows(1, [2], []);
        var usual = predictor.Predict(row);

        var found = predictor.Predict(row with { Texts = new NoTexts(whenRead: predictor.Dispose) });

        Assert.Equal(usual, found);
        Assert.Throws<ObjectDisposedException>(() => predictor.Predict(row));
        Assert.Throws<ObjectDisposedException>(() => predictor.StandardizeBy([row]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_disposed_classifier_refuses_a_window(bool isMadeElsewhere)
    {
        using var model = new LearnedModel(s_rows);
        var content = isMadeElsewhere ? model.Network : File.ReadAllBytes(model.PathOf("predictor.onnx"));
        var live = LiveClassifier.OpenerWith([])(content, "model", ["x mean"], s_rows.Classes);
        Assert.NotNull(live.Classify([2]));

        live.Dispose();
        live.Dispose();

        Assert.Throws<ObjectDisposedException>(() => live.Classify([2]));
    }

    [Fact]
    public void A_disposed_trainer_leaves_the_file_of_an_export_as_it_was()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["model.onnx"], "earlier");
        var trainer = Trainers.Open(TestModels.Softmax, TestModels.Clusters(4, 2, seed: 1, shape: 2));
        trainer.Dispose();

        Assert.Throws<ObjectDisposedException>(() => trainer.Export(folder["model.onnx"]));
        Assert.Equal("earlier", File.ReadAllText(folder["model.onnx"]));
    }

    // Runs a test's code in the middle of a prediction.
    private sealed class NoTexts(Action whenRead) : IReadOnlyList<string[]>
    {
        public int Count => 0;

        public string[] this[int index] => throw new ArgumentOutOfRangeException(nameof(index));

        public IEnumerator<string[]> GetEnumerator()
        {
            whenRead();
            yield break;
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
