using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using static System.FormattableString;

namespace FlameEdge.Onnx.CExport;

/// <summary>Writes the weights of a dense network, and the function <c>logits</c> that applies them.</summary>
internal static class NetworkCode
{
    private const string Dense = """
        static inline void $_dense(const float *from, int32_t inputs, float *to, int32_t outputs, const float *weights, const float *biases)
        {
            for (int32_t k = 0; k < outputs; k++) {
                float sum = biases[k];
                for (int32_t i = 0; i < inputs; i++) sum += from[i] * *weights++;
                to[k] = sum;
            }
        }
        """;

    // The layers write to two arrays in turn.
    private static readonly string[] s_arrays = ["a", "b"];

    public static void Write(CSource source, ExportedModel model)
    {
        var width = model.Row.Scales.Count;
        int[] sizes = [width, 0];
        var side = 0;
        var (inputs, standardized) = (width, WriteScales(source, model));
        List<string> steps = [Each(inputs, $"a[i] = {standardized};")];
        foreach (var (number, layer) in model.Layers.Index())
        {
            if (layer.OpType == ExportedModel.RowJoin)
            {
                var array = s_arrays[side];
                steps.Add(Invariant($"for (int32_t i = {width - 1}; i >= 0; i--) {array}[i + {inputs}] = {array}[i];"));
                steps.Add(Each(inputs, $"{array}[i] = {standardized};"));
                width += inputs;
                sizes[side] = Math.Max(sizes[side], width);
                continue;
            }

            if (layer.OpType != "Gemm")
            {
                steps.Add(Each(width, Activation(model, layer, $"{s_arrays[side]}[i]")));
                continue;
            }

            var (weights, biases) = WeightsOf(model, layer, width);
            source.Floats(Invariant($"weights{number}"), weights);
            source.Floats(Invariant($"biases{number}"), biases);
            var tables = Invariant($"$_weights{number}, $_biases{number}");
            steps.Add(Invariant($"$_dense({s_arrays[side]}, {width}, {s_arrays[1 - side]}, {biases.Length}, {tables});"));
            side = 1 - side;
            width = biases.Length;
            sizes[side] = Math.Max(sizes[side], width);
        }

        if (width != model.Outputs.Count || sizes[1] == 0)
        {
            throw model.Damaged("its layers do not fit the names of its outputs");
        }

        source.Code(Dense);
        source.Function(
            "void $_logits(const float *row, float *scores)",
            [Invariant($"float a[{sizes[0]}], b[{sizes[1]}];"), .. steps, Each(width, $"scores[i] = {s_arrays[side]}[i];")]
        );
        var tanhBytes = model.Layers.Any(static layer => layer.OpType == "Tanh") ? 1000 : 0;
        source.Reserve(200 + tanhBytes + (60L * model.Layers.Count), (long)sizeof(float) * sizes.Sum());
    }

    // Returns the expression that standardizes a value.
    private static string WriteScales(CSource source, ExportedModel model)
    {
        var row = model.Row;
        source.Code("/* The network. A center is a mean that is rounded to float, and its offset corrects this rounding. */");
        source.Floats("centers", row.Scales.Select(static scale => scale.Center));
        source.Floats("factors", row.Scales.Select(static scale => (float)(scale.Scale / scale.Deviation)));
        source.Floats("offsets", row.Scales.Select(static scale => scale.Of(scale.Center)));
        var value = "(row[i] - $_centers[i]) * $_factors[i] + $_offsets[i]";
        if (model.Description.LimitsFeatures)
        {
            var most = Invariant($"{DataDescription.MostDeviations:F1}f");
            source.Function("float $_limited(float value)", [$"return value < -{most} ? -{most} : value > {most} ? {most} : value;"]);
            source.Reserve(100, 0);
            value = $"isinf(row[i]) ? row[i] : $_limited({value})";
        }

        return row.FillsMissing ? $"isnan(row[i]) ? 0.0f : {value}" : value;
    }

    private static string Each(int count, string statement) => Invariant($"for (int32_t i = 0; i < {count}; i++) {statement}");

    private static string Activation(ExportedModel model, NodeProto layer, string value) =>
        layer.OpType switch
        {
            "Relu" => $"{value} = {value} < 0.0f ? 0.0f : {value};",
            "Tanh" => $"{value} = tanhf({value});",
            "Sigmoid" => $"{value} = 1.0f / (1.0f + expf(-{value}));",
            _ => throw model.Unsupported($"the operator {layer.OpType} between other layers"),
        };

    // The weights are [outputs, inputs].
    private static (float[] Weights, float[] Biases) WeightsOf(ExportedModel model, NodeProto layer, int inputs)
    {
        var tensors = layer.Input.Skip(1).Select(name => model.Graph.Initializer.FirstOrDefault(tensor => tensor.Name == name)).ToList();
        return
            (layer.Int("transA", 0), layer.Int("transB", 0), layer.Float("alpha", 1), layer.Float("beta", 1)) is (0, 1, 1, 1)
            && tensors is [{ Dims: [> 0 and var rows, var columns] } matrix, { } vector]
            && (Tensors.TryFloats(matrix), Tensors.TryFloats(vector)) is ({ } weights, { } biases)
            && columns == inputs
            && rows == biases.Length
            ? (weights, biases)
            : throw model.Unsupported("a Gemm that is not a plain dense layer with a bias");
    }
}
