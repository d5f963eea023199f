using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using TorchSharp;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.OwnCode;

/// <summary>A loss that a program adds to its engine, in one trainer.</summary>
[Collection(nameof(MemoryTests))]
public sealed class OwnLossTests
{
    private static readonly Dataset s_data = TestModels.Clusters(300, 3, seed: 1, shape: 4);
    private static readonly TrainingSpec s_own = new() { OwnLoss = "mine" };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The focal loss with an exponent of 2. It disposes nothing.</summary>
    internal static Tensor Focal(Tensor logits, Tensor labels)
    {
        var each = nn.functional.cross_entropy(logits, labels, reduction: nn.Reduction.None);
        return ((1 - (-each).exp()).square() * each).mean();
    }

    [Fact]
    public void Twice_the_cross_entropy_at_half_the_rate_gives_the_bits_of_the_built_in_loss()
    {
        using var builtIn = Trainers.Open(TestModels.Mlp("relu", 8), s_data, new() { LearningRate = 0.125 });
        using var own = Open(
            static (logits, labels) => 2 * nn.functional.cross_entropy(logits, labels),
            s_own with
            {
                LearningRate = 0.0625,
            }
        );
        builtIn.Initialize(1);

        var expected = builtIn.Train(s_data, 5, Token);
        var result = own.Train(s_data, 5, Token);

        Assert.Equal(builtIn.Parameters(), own.Parameters());
        Assert.Equal(2 * expected.Loss, result.Loss, 1e-9);
    }

    [Fact]
    public void The_score_and_the_losses_of_rows_are_those_of_the_own_loss()
    {
        using var trainer = Open(Focal);
        var logits = new float[s_data.Count * 3];
        using (var pass = trainer.OpenPass([]))
        {
            pass.Forward(s_data.Features, logits);
        }

        double[] expected =
        [
            .. Enumerable
                .Range(0, s_data.Count)
                .Select(row => Scoring.CrossEntropy(logits.AsSpan(row * 3, 3), s_data.Labels.Span[row]))
                .Select(static each => Math.Pow(1 - Math.Exp(-each), 2) * each),
        ];
        using var losses = new SampleLosses(trainer, s_own);

        Assert.Equal(expected.Average(), trainer.Evaluate(s_data, Token).Loss, 1e-5);
        Assert.Equal(expected.Select(static loss => (float)loss), losses.Measure(s_data, Token), TestModels.Close(1e-5));
    }

    [Theory]
    [InlineData("rows", "must give a single number, but gave [32]")]
    [InlineData("detached", "has no gradient")]
    [InlineData("errors", "has no gradient")]
    [InlineData("disposed", "MoveToOuterDisposeScope")]
    [InlineData("null", "returned null")]
    [InlineData("overwritten", "in the backward pass")]
    [InlineData("cached", "create lasting ones before the first call")]
    public void An_unusable_loss_is_named(string mistake, string words)
    {
        Tensor? cached = null;
        using var trainer = Open(
            (logits, labels) =>
                mistake switch
                {
                    "rows" => nn.functional.cross_entropy(logits, labels, reduction: nn.Reduction.None),
                    "detached" => Focal(logits.detach(), labels),
                    "errors" => logits.argmax(1).ne(labels).to_type(ScalarType.Float32).mean(),
                    "disposed" => Disposed(Focal(logits, labels)),
                    "overwritten" => logits.exp().mul_(2).mean(),
                    "cached" => Focal(logits * (cached ??= ones(3)), labels),
                    _ => null!,
                }
        );

        var error = Assert.Throws<UserCodeException>(() => trainer.Train(s_data, 1, Token));

        Assert.Equal(("loss", "mine"), (error.Kind, error.Name));
        Assert.Contains(words, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', error.Message);

        static Tensor Disposed(Tensor tensor)
        {
            tensor.Dispose();
            return tensor;
        }
    }

    [Fact]
    public void An_exception_of_the_loss_is_kept_in_training_and_in_scoring()
    {
        var thrown = new FormatException("no weights");
        using var trainer = Open((_, _) => throw thrown);

        Assert.Same(thrown, Assert.Throws<UserCodeException>(() => trainer.Train(s_data, 1, Token)).InnerException);
        Assert.Same(thrown, Assert.Throws<UserCodeException>(() => trainer.Evaluate(s_data, Token)).InnerException);
    }

    [Fact]
    public void A_negative_loss_trains_but_cannot_rank_rows()
    {
        using var trainer = Open(static (logits, labels) => Focal(logits, labels) - 100);
        using var losses = new SampleLosses(trainer, s_own);

        Assert.InRange(trainer.Train(s_data, 1, Token).Loss, -100, -90);
        Assert.Contains("oort", Assert.Throws<UserCodeException>(() => losses.Measure(s_data, Token)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_loss_may_change_and_dispose_its_labels_and_return_a_double()
    {
        var whole = s_own with { BatchSize = null, Epochs = 3 };
        using var tidy = Open(Focal, whole);
        using var rough = Open(
            static (logits, labels) =>
            {
                var loss = Focal(logits, labels.clone()).to_type(ScalarType.Float64);
                labels.zero_().Dispose();
                logits.Dispose();
                return loss;
            },
            whole
        );

        Assert.Equal(tidy.Train(s_data, 1, Token), rough.Train(s_data, 1, Token));
        Assert.Equal(tidy.Evaluate(s_data, Token).Loss, rough.Evaluate(s_data, Token).Loss);
    }

    [Fact]
    public void A_loss_that_draws_gives_the_same_bits_and_leaves_no_tensor_behind()
    {
        using var first = Open(Noisy);
        using var second = Open(Noisy);
        first.Train(s_data, 1, Token);
        first.Evaluate(s_data, Token);
        second.Train(s_data, 1, Token);
        Assert.Equal(first.Parameters(), second.Parameters());
        var tensors = Tensor.TotalCount;

        first.Train(s_data, 2, Token);
        first.Evaluate(s_data, Token);

        Assert.InRange(Tensor.TotalCount - tensors, long.MinValue, 0);

        static Tensor Noisy(Tensor logits, Tensor labels) => Focal(logits + randn_like(logits), labels);
    }

    [Theory]
    [InlineData("huber")]
    [InlineData("huber-2")]
    [InlineData("Focal")]
    [InlineData("")]
    [InlineData("mine")]
    public void A_name_that_a_job_could_not_use_is_rejected(string name) =>
        Assert.Throws<ArgumentException>(nameof(name), () => new TorchEngine().AddLoss("mine", Focal).AddLoss(name, Focal));

    [Fact]
    public void No_engine_trains_with_another_loss_in_its_place()
    {
        using var onnx = new OnnxEngine().Open(TestModels.Softmax, s_data, s_own);

        var missing = Assert.Throws<ModelMismatchException>(() => new TorchEngine().Open(TestModels.Softmax, s_data, s_own));

        Assert.Contains("AddLoss(\"mine\"", missing.Message, StringComparison.Ordinal);
        Assert.Throws<ModelMismatchException>(() => onnx.Train(s_data, 1, Token));
        Assert.Throws<ModelMismatchException>(() => onnx.Evaluate(s_data, Token));
    }

    private static TorchTrainer Open(LossFunction loss, TrainingSpec? training = null)
    {
        var trainer = Trainers.Open(TestModels.Mlp("relu", 8), s_data, training ?? s_own, new TorchEngine().AddLoss("mine", loss));
        trainer.Initialize(1);
        return trainer;
    }
}
