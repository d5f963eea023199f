using System.Buffers;
using FlameEdge.Models;
using FlameEdge.Topology;
using Xunit;

namespace FlameEdge.Testing.Models;

/// <summary>An engine's trainers and passes survive a <c>Dispose</c> at any moment; each engine's tests inherit it.</summary>
public abstract class DisposalContract(IEngine engine)
{
    private const int Rows = 24;
    private const int Classes = 3;
    private static readonly Dataset s_data = TestModels.Clusters(Rows, Classes, seed: 6, shape: 5);
    private static readonly CancellationToken s_never = CancellationToken.None;

    [Fact]
    public void A_disposed_trainer_refuses_every_call()
    {
        var trainer = Open();
        var values = trainer.Parameters();
        trainer.Dispose();
        trainer.Dispose();

        Action[] calls =
        [
            () => trainer.Initialize(1),
            () => trainer.Load(values),
            () => trainer.Save(values),
            () => trainer.ScaleLearningRate(0.5),
            () => trainer.Train(s_data, 1, s_never),
            () => trainer.Evaluate(s_data, s_never),
            () => ((IGradientCorrection)trainer).SetCorrection(values),
            () => ((IGradientSource)trainer).OpenPass([]),
        ];

        Assert.All(calls, static call => Assert.Throws<ObjectDisposedException>(call));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_running_call_of_a_trainer_finishes_with_its_usual_result(bool isTraining)
    {
        using var usual = Open();
        var trainer = Open();
        using var features = new WatchedValues(s_data.Features.ToArray());
        var data = new Dataset("watched", s_data.SampleShape, Classes, features.Memory, s_data.Labels);
        features.WhenRead = trainer.Dispose;

        Assert.Equal(LossOf(usual, s_data), LossOf(trainer, data));
        Assert.Throws<ObjectDisposedException>(() => LossOf(trainer, data));

        double LossOf(ITrainer one, Dataset rows) => isTraining ? one.Train(rows, 1, s_never).Loss : one.Evaluate(rows, s_never).Loss;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_running_pass_finishes_and_then_refuses_every_call(bool disposesTrainer)
    {
        using var trainer = Open();
        using var pass = PassOf(trainer);
        var usual = new float[Rows * Classes];
        var logits = new float[Rows * Classes];
        pass.Forward(s_data.Features, usual);
        using var features = new WatchedValues(s_data.Features.ToArray());
        var samples = features.Memory;
        features.WhenRead = disposesTrainer ? trainer.Dispose : pass.Dispose;

        pass.Forward(samples, logits);

        Action[] calls =
        [
            () => pass.Forward(s_data.Features, logits),
            () => pass.Backward(logits),
            () => pass.Step(logits),
            () => pass.Activation(0),
            () => pass.ActivationGradient(0),
            () => _ = pass.ParameterGradients,
        ];
        Assert.Equal(usual, logits);
        Assert.All(calls, static call => Assert.Throws<ObjectDisposedException>(call));
    }

    [Fact]
    public void The_values_of_a_pass_stay_readable_after_it_is_disposed()
    {
        var trainer = Open();
        var pass = PassOf(trainer);
        var logits = new float[Rows * Classes];
        pass.Forward(s_data.Features, logits);
        pass.Backward(logits);
        var activations = pass.Activation(0);
        var slopes = pass.ActivationGradient(0);
        var gradients = pass.ParameterGradients;
        float[] before = [.. activations, .. slopes, .. gradients];

        pass.Dispose();
        trainer.Dispose();

        // Another trainer takes the memory that was freed.
        using var other = Open();
        other.Train(s_data, 1, s_never);
        float[] after = [.. activations, .. slopes, .. gradients];
        Assert.Equal(before, after);
    }

    private static IGradientPass PassOf(ITrainer trainer)
    {
        var source = (IGradientSource)trainer;
        return source.OpenPass([source.TapPoints[0].Name]);
    }

    private ITrainer Open()
    {
        var trainer = engine.Open(TestModels.Mlp("relu", 6), s_data, new TrainingSpec { BatchSize = 8, Epochs = 2 });
        trainer.Initialize(4);
        return trainer;
    }

    // Runs a test's code in the middle of the call that reads the values.
    private sealed class WatchedValues(float[] values) : MemoryManager<float>
    {
        public Action? WhenRead { get; set; }

        public override Span<float> GetSpan()
        {
            WhenRead?.Invoke();
            return values;
        }

        public override MemoryHandle Pin(int elementIndex = 0)
        {
            WhenRead?.Invoke();
            return values.AsMemory(elementIndex).Pin();
        }

        public override void Unpin() { }

        protected override void Dispose(bool disposing) { }
    }
}
