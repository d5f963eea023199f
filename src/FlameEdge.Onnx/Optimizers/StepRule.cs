using FlameEdge.Topology;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>Defines how a gradient becomes a step: added terms, clipping and the optimizer.</summary>
/// <param name="Optimizer">The optimizer that makes the step.</param>
/// <param name="Proximal">Strength of the pull towards the anchor; 0 for none.</param>
/// <param name="ClipNorm">The limit on the gradient's norm over all parameters; null for no limit.</param>
/// <param name="IsCorrected">True if an external correction vector is added to the gradient.</param>
internal sealed record StepRule(IOptimizer Optimizer, float Proximal = 0, float? ClipNorm = null, bool IsCorrected = false)
{
    /// <summary>Creates the rule from a job's training settings.</summary>
    public static StepRule Of(TrainingSpec training) =>
        new(
            training.Optimizer == OptimizerKind.Sgd
                ? new SgdOptimizer(
                    training.LearningRate,
                    training.Momentum,
                    training.Nesterov,
                    training.WeightDecay,
                    training.LearningRateDecay is not null
                )
                : new AdamOptimizer(
                    training.LearningRate,
                    training.Beta1,
                    training.Beta2,
                    training.Epsilon,
                    training.WeightDecay,
                    training.Optimizer == OptimizerKind.AdamW
                ),
            (float)training.Proximal,
            (float?)training.ClipNorm
        );
}
