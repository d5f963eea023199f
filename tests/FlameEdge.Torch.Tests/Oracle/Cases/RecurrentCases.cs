using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using static FlameEdge.Torch.Tests.Oracle.Cases.AllCases;
using static FlameEdge.Torch.Tests.Oracle.Operand;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Oracle.Cases;

/// <summary>Recurrent cells, beside their formulas in the ONNX specification, step by step.</summary>
internal static class RecurrentCases
{
    private const int Rows = 3;
    private const int Inputs = 2;
    private const int Hidden = 4;

    private static readonly (string Name, int Gates, AttributeProto[] Options)[] s_cells =
    [
        ("LSTM", 4, []),
        ("GRU reset first", 3, []),
        ("GRU reset last", 3, [A("linear_before_reset", 1)]),
        ("RNN", 1, []),
    ];

    public static IEnumerable<OracleCase> All =>
        [
            .. s_cells.SelectMany(cell =>
                new[]
                {
                    Case(cell, "forward", steps: 5, isWhole: false).Batched(),
                    Case(cell, "reverse", steps: 1, isWhole: true),
                    Case(cell, "bidirectional", steps: 6, isWhole: true),
                }
            ),
            Case(("RNN relu", 1, [Attributes.Of("activations", ["Relu"])]), "forward", steps: 5, isWhole: true),
        ];

    // A whole case has a bias, first states and all outputs. The other has none of these, and gives only the last state.
    private static OracleCase Case((string Name, int Gates, AttributeProto[] Options) cell, string direction, int steps, bool isWhole)
    {
        var sides = direction == "bidirectional" ? 2 : 1;
        var states = cell.Name == "LSTM" ? 2 : 1;
        Operand[] always = [X(Rows, steps, Inputs), Small(sides, cell.Gates * Hidden, Inputs), Small(sides, cell.Gates * Hidden, Hidden)];
        return new(
            $"{cell.Name} {direction}",
            isWhole ? [.. always, Small(sides, 2 * cell.Gates * Hidden), .. Enumerable.Repeat(X(sides, Rows, Hidden), states)] : always,
            (g, v) =>
            {
                Value[] inputs =
                [
                    v[0].Transpose(1, 0, 2),
                    .. v[1..Math.Min(4, v.Length)],
                    .. isWhole ? [default, .. v[4..]] : Array.Empty<Value>(),
                ];
                var outputs = g.Op(
                    cell.Name.Split(' ')[0],
                    1 + states,
                    inputs,
                    [A("hidden_size", Hidden), A("direction", direction), .. cell.Options]
                );
                if (!isWhole)
                {
                    g.MakerOf(outputs[0])!.Output[0] = ""; // The node was just appended.
                }

                return isWhole ? outputs : [outputs[1]];
            },
            t =>
            {
                var runs = Enumerable.Range(0, sides).Select(side => Run(cell.Name, t, side, side == 1 || direction == "reverse")).ToList();
                Tensor[] outputs =
                [
                    .. Enumerable.Range(0, 1 + states).Select(output => stack(runs.Select(run => run[output]), output == 0 ? 1 : 0)),
                ];
                return isWhole ? outputs : [outputs[1]];
            }
        );
    }

    private static Operand Small(params long[] shape) => Between(-0.7, 0.7, shape);

    // All states, the last state, and the last cell state.
    private static Tensor[] Run(string cell, Tensor[] t, int side, bool isReversed)
    {
        var bias = (t.Length > 3 ? t[3][side] : zeros(2 * t[1].shape[1])).chunk(2);
        var h = t.Length > 4 ? t[4][side] : zeros(Rows, Hidden);
        var c = t.Length > 5 ? t[5][side] : zeros(Rows, Hidden);
        var all = new Tensor[t[0].shape[1]];
        for (var turn = 0; turn < all.Length; turn++)
        {
            var step = isReversed ? all.Length - 1 - turn : turn;
            var x = (t[0].select(1, step).matmul(t[1][side].t()) + bias[0]).split(Hidden, 1);
            var r = FromState(h);
            if (cell == "LSTM")
            {
                c = ((x[2] + r[2]).sigmoid() * c) + ((x[0] + r[0]).sigmoid() * (x[3] + r[3]).tanh());
                h = (x[1] + r[1]).sigmoid() * c.tanh();
            }
            else if (x.Length == 3)
            {
                var z = (x[0] + r[0]).sigmoid();
                var reset = (x[1] + r[1]).sigmoid();
                h = ((1 - z) * (x[2] + (cell == "GRU reset last" ? reset * r[2] : FromState(reset * h)[2])).tanh()) + (z * h);
            }
            else
            {
                h = cell == "RNN relu" ? (x[0] + r[0]).relu() : (x[0] + r[0]).tanh();
            }

            all[step] = h;
        }

        return [stack(all), h, c];

        Tensor[] FromState(Tensor state) => (state.matmul(t[2][side].t()) + bias[1]).split(Hidden, 1);
    }
}
