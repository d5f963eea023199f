namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>The gradients of an RNN: h' = f(x Wᵀ + h Rᵀ + b), with tanh or relu as f.</summary>
internal static class PlainCell
{
    public static CellGradients Backward(Direction cell)
    {
        var slopes = cell.Activation == "relu" ? cell.States.Above(0).ToFloat() : 1 - (cell.States * cell.States);
        var loop = StepLoop.Of([cell.GradientOfLast(1)], [cell.GradientOfStates(), slopes], isBackward: true, step =>
        {
            var gradient = (step[0] + step[1]) * step[2];
            return [gradient.MatMul(cell.R), gradient];
        });
        return new(loop[1], loop[1], [loop[0]], () => Direction.SumOfProducts(loop[1], cell.Before));
    }
}
