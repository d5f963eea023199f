using static TorchSharp.torch;

namespace FlameEdge.Torch;

/// <summary>Computes the loss of a batch as one number: the mean over its rows.</summary>
/// <param name="logits">The model's outputs, float32 [N, classes], or [N, labels] for measured values. N may be 1.</param>
/// <param name="labels">
/// For classes, their indexes as int64 [N]. Otherwise the targets as float32 in the shape of the outputs; measured values are standardized.
/// </param>
public delegate Tensor LossFunction(Tensor logits, Tensor labels);
