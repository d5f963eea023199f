using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>
/// Stochastic gradient descent: g += decay p; v = momentum v + g; p -= rate v, or with Nesterov p -= rate (g + momentum v). No dampening.
/// </summary>
/// <remarks>
/// The gradient arrives as d = -rate g and the velocity is stored as u = -rate v, so the step is only p += u. Unused options add no nodes:
/// without momentum there is no velocity. A rate that falls multiplies the step, because the velocity starts anew in each round.
/// </remarks>
internal sealed class SgdOptimizer(double rate, double momentum, bool isNesterov, double decay, bool isFalling) : IOptimizer
{
    public float GradientScale => (float)-rate;

    public IReadOnlyList<string> Slots => momentum > 0 ? ["velocity"] : [];

    public IReadOnlyList<string> Scalars => isFalling ? ["rate_factor"] : [];

    public void Write(long step, double rateFactor, Span<float> scalars) => scalars.Fill((float)rateFactor);

    public OptimizerStep Step(Value parameter, Value gradient, IReadOnlyList<Value> slots, IReadOnlyList<Value> scalars)
    {
        if (momentum == 0 && !isFalling)
        {
            return new OptimizerStep(gradient.PlusMultiple((float)(1 - (rate * decay)), parameter), []);
        }

        var decayed = decay > 0 ? gradient.PlusMultiple((float)(-rate * decay), parameter) : gradient;
        if (momentum == 0)
        {
            return new OptimizerStep(parameter + (scalars[0] * decayed), []);
        }

        var velocity = isNesterov ? ((float)momentum * slots[0]) + decayed : decayed.PlusMultiple((float)momentum, slots[0]);
        var step = isNesterov ? decayed + ((float)momentum * velocity) : velocity;
        return new OptimizerStep(parameter + (isFalling ? scalars[0] * step : step), [velocity]);
    }
}
