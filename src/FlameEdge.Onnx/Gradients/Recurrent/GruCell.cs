using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>The gradients of a GRU: h' = (1 - z) n + z h. ONNX stores the gates in the order z, r, n.</summary>
internal sealed class GruCell
{
    private readonly Direction _cell;
    private readonly Value _z;
    private readonly Value _r;
    private readonly Value _fromInputs;

    private GruCell(Direction cell)
    {
        _cell = cell;
        var inputs = cell.FromInputs();
        var gates = Graph.Op("Sigmoid", cell.Gates(inputs, 2, 0, 2) + cell.FromStates(cell.Before, 0, 2));
        _z = cell.Gates(gates, 2, 0, 1);
        _r = cell.Gates(gates, 2, 1, 2);
        _fromInputs = cell.Gates(inputs, 2, 2, 3);
    }

    private GraphWriter Graph => _cell.Graph;

    public static CellGradients Backward(Direction cell) =>
        cell.Node.Int("linear_before_reset", 0) != 0 ? new GruCell(cell).ResetAfterProduct() : new GruCell(cell).ResetBeforeProduct();

    // n = tanh(x Wᵀ + r (h Rᵀ)), as in PyTorch and Keras.
    private CellGradients ResetAfterProduct()
    {
        var product = _cell.FromStates(_cell.Before, 2, 3);
        var (ofZ, ofN) = SlopesOf(_r * product);
        var ofR = ofN * product * (_r * (1 - _r));
        var loop = StepLoop.Of(
            [_cell.GradientOfLast(1)],
            [_cell.GradientOfStates(), Graph.Concat(2, ofZ, ofR, ofN * _r), _z],
            isBackward: true,
            step =>
            {
                var dh = step[0] + step[1];
                var gates = dh.Graph.Concat(1, dh, dh, dh) * step[2];
                return [gates.MatMul(_cell.R) + (dh * step[3]), gates, dh];
            }
        );
        var ofInputs = Graph.Concat(2, _cell.Gates(loop[1], 2, 0, 2), loop[2] * ofN);
        return new(ofInputs, loop[1], [loop[0]], () => Direction.SumOfProducts(loop[1], _cell.Before));
    }

    // n = tanh(x Wᵀ + (r h) Rᵀ).
    private CellGradients ResetBeforeProduct()
    {
        var reset = _r * _cell.Before;
        var (ofZ, ofN) = SlopesOf(_cell.FromStates(reset, 2, 3));
        var ofGates = _cell.Gates(_cell.R, 0, 0, 2);
        var ofCandidate = _cell.Gates(_cell.R, 0, 2, 3);
        var loop = StepLoop.Of(
            [_cell.GradientOfLast(1)],
            [_cell.GradientOfStates(), ofZ, ofN, reset * (1 - _r), _z, _r],
            isBackward: true,
            step =>
            {
                var dh = step[0] + step[1];
                var dn = dh * step[3];
                var dReset = dn.MatMul(ofCandidate);
                var gates = dh.Graph.Concat(1, dh * step[2], dReset * step[4]);
                return [gates.MatMul(ofGates) + (dh * step[5]) + (dReset * step[6]), gates, dn];
            }
        );
        var all = Graph.Concat(2, loop[1], loop[2]);
        return new(all, all, [loop[0]], () =>
            Graph.Concat(0, Direction.SumOfProducts(loop[1], _cell.Before), Direction.SumOfProducts(loop[2], reset))
        );
    }

    // The slopes of h' in the sums before the activations of z and n.
    private (Value OfZ, Value OfN) SlopesOf(Value fromStates)
    {
        var n = Graph.Op("Tanh", _fromInputs + fromStates);
        return ((_cell.Before - n) * (_z * (1 - _z)), (1 - _z) * (1 - (n * n)));
    }
}
