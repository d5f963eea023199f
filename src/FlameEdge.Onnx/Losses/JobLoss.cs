using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Losses;

/// <summary>
/// Creates the loss that a job names, for classes or measured values. <see cref="Scoring"/> computes the same loss row by row.
/// </summary>
internal static class JobLoss
{
    /// <param name="training">Names the loss.</param>
    /// <param name="logits">Name of the logits, [N, classes], or of the values, [N, labels].</param>
    /// <param name="labels">Name of the input with the class of each row, int64 [N], or with its targets, float32 [N, labels].</param>
    public static ILoss Of(TrainingSpec training, string logits, string labels)
    {
        var target = training.PredictsNumbers ? Target.Values(labels) : Target.Classes(labels);
        return training.Loss switch
        {
            LossKind.CrossEntropy => new CrossEntropyLoss(logits, target),
            LossKind.BinaryCrossEntropy => new BinaryCrossEntropyLoss(logits, target),
            LossKind.MeanSquared => new MeanSquaredLoss(logits, target),
            _ => new HuberLoss(logits, target, (float)training.HuberDelta),
        };
    }
}
