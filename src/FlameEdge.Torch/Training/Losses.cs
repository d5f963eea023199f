using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>
/// The loss functions. Each is a mean over the rows, and also over a row's outputs if the target has a value for each output.
/// </summary>
internal static class Losses
{
    /// <summary>
    /// Returns the loss as a scalar. For classes, <paramref name="logits"/> is [N, classes] and <paramref name="labels"/> is int64 [N]. For
    /// measured values, both are float32 [N, labels].
    /// </summary>
    public static Tensor Of(TrainingSpec training, Tensor logits, Tensor labels) =>
        training.Loss switch
        {
            LossKind.CrossEntropy => nn.functional.cross_entropy(logits, labels),
            LossKind.BinaryCrossEntropy => nn.functional.binary_cross_entropy_with_logits(logits, TargetOf(logits, labels)),
            LossKind.MeanSquared => nn.functional.mse_loss(logits, TargetOf(logits, labels)),
            _ => nn.functional.huber_loss(logits, TargetOf(logits, labels), training.HuberDelta),
        };

    private static Tensor TargetOf(Tensor logits, Tensor labels) =>
        labels.dtype == ScalarType.Float32 ? labels : nn.functional.one_hot(labels, logits.shape[1]).to_type(ScalarType.Float32);
}
