using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Topology;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Training;

/// <summary>Estimates the peak memory of an agent with one worker, without the worker's rows. Nothing is run.</summary>
/// <param name="Trainer">The bytes of a trainer that do not depend on the batch.</param>
/// <param name="PerRow">The bytes that each row of a batch adds to a trainer.</param>
/// <param name="Aggregator">The bytes of a top aggregator.</param>
internal sealed record MemoryEstimate(long Trainer, long PerRow, long Aggregator)
{
    // An agent with the runtime, a connection and a small job.
    private const long AgentBytes = 95_000_000;

    // The stored tensors, and the file while it is read.
    private const int StoredCopies = 2;

    // The received model, the parameters before and after a step, the gradients, and the change.
    private const int TrainerCopies = 5;

    // Two models, the engine's parameters, a sum of twice the width, and an update with its message.
    private const int AggregatorCopies = 7;

    // Values of the forward pass wait for their gradients, but fused and reused ones need no room. The share was measured.
    private const double ValueCopies = 0.8;

    // The file as it arrives, its parsed copies, and those of the runtime while it opens a session. The number was measured.
    private const int SolvedCopies = 8;

    // With one row, an axis of the batch could not be told from one that is broadcast.
    private const int Rows = 2;

    private static readonly string[] s_views = ["Reshape", "Flatten", "Squeeze", "Unsqueeze", "Identity", "Dropout", "Cast", "Shape"];

    /// <summary>The estimate for a model that takes samples of this shape.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">The model cannot be read, or takes other samples.</exception>
    public static MemoryEstimate Of(ModelSpec spec, IReadOnlyList<int> sampleShape, TrainingSpec training)
    {
        if (spec.IsSolved)
        {
            return OfSolved(spec);
        }

        var model = ClassifierModels.Of(spec, sampleShape, spec.Classes ?? 1);
        var tensors = model.Graph.Initializers;
        var stored = AgentBytes + (StoredCopies * tensors.Values.Sum(static tensor => Tensors.BytesClaimed(tensor, tensor.Name)));
        var learned = model.Trainables.Sum(name => Tensors.BytesClaimed(tensors[name], name));
        var rule = StepRule.Of(training);
        return new(
            stored + ((TrainerCopies + rule.Optimizer.Slots.Count + (rule.Proximal > 0 ? 1 : 0)) * learned),
            (long)(ValueCopies * sizeof(float) * ValuesOf(model) / Rows),
            stored + (AggregatorCopies * learned)
        );
    }

    /// <summary>The bytes of a trainer with batches of this size.</summary>
    public long TrainerWith(int batchSize) => Trainer + (PerRow * batchSize);

    /// <summary>The largest batch with which a trainer fits into this memory; 0 if none does.</summary>
    public long BatchWithin(long bytes) => Math.Max(0, bytes - Trainer) / Math.Max(1, PerRow);

    // Large rows pass the network one by one, and the aggregator runs it too.
    private static MemoryEstimate OfSolved(ModelSpec spec)
    {
        var stored = TrainableFile.Read(spec).Graph.Initializers.Values.Sum(static tensor => Tensors.BytesClaimed(tensor, tensor.Name));
        var bytes = AgentBytes + (SolvedCopies * stored);
        return new(bytes, PerRow: 0, bytes);
    }

    // Values before the first learned tensor are freed at once, so only the largest of them counts.
    private static double ValuesOf(ClassifierModel model)
    {
        var form = TrainingForm.Of(model.Graph).Graph.Model.Clone();
        form.Graph.Input[0].Type = GraphWriter.ValueInfo(model.Input, DataType.Float, [Rows, .. model.SampleShape.Cast<object>()]).Type;
        var types = new ForwardGraph(form, model.Graph.Name).Types;
        HashSet<string> ofRows = [model.Input];
        HashSet<string> learning = [.. model.Trainables];
        var kept = 0.0;
        var largest = 0.0;
        foreach (var node in form.Graph.Node)
        {
            learning.UnionWith(node.Input.Any(learning.Contains) ? node.Output : []);
            ofRows.UnionWith(node.Input.Any(ofRows.Contains) ? node.Output : []);
            if (ofRows.Contains(node.Output[0]) && !s_views.Contains(node.OpType))
            {
                var count = types.Of(node.Output[0])?.Dimensions.Aggregate(1.0, static (product, size) => product * Math.Abs(size)) ?? 0;
                kept += learning.Contains(node.Output[0]) ? count : 0;
                largest = Math.Max(largest, count);
            }
        }

        return kept + largest;
    }
}
