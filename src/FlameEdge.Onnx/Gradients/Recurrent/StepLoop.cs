using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>Writes a loop over the steps of sequences as one Scan node.</summary>
internal static class StepLoop
{
    /// <summary>Appends the loop. Returns the last states, and then a sequence for each further result of the step.</summary>
    /// <param name="states">The first values of what each step passes to the next, [batch, width] each.</param>
    /// <param name="sequences">[steps, batch, width] each.</param>
    /// <param name="isBackward">True to begin with the last step.</param>
    /// <param name="step">Takes the states and then one step of each sequence. Returns the next states, and then further results.</param>
    public static Value[] Of(Value[] states, Value[] sequences, bool isBackward, Func<Value[], Value[]> step)
    {
        var outer = sequences[0].Graph;
        var graph = new GraphProto { Name = outer.Fresh("step") };
        var body = new GraphWriter(graph, outer);
        var results = step([.. states.Concat(sequences).Select(_ => body.Input("step.input", body.Precision, ["", ""]))]);
        foreach (var result in results)
        {
            body.Output(result, "step.output");
        }

        var direction = isBackward ? 1L : 0L;
        return outer.Op(
            "Scan",
            results.Length,
            [.. states, .. sequences],
            Attributes.Of("body", graph),
            Attributes.Of("num_scan_inputs", sequences.Length),
            Attributes.Of("scan_input_directions", Enumerable.Repeat(direction, sequences.Length)),
            Attributes.Of("scan_output_directions", Enumerable.Repeat(direction, results.Length - states.Length))
        );
    }
}
