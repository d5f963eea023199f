using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Topology;

namespace FlameEdge.Models.Modules;

/// <summary>All that a program without the module needs to write a job's values as the module's file.</summary>
/// <param name="Module">The module's name in the job.</param>
/// <param name="SampleShape">The shape that the module was created for.</param>
/// <param name="Outputs">The number of classes or values that it was created for.</param>
/// <param name="Tensors">Its tensors. Those of the job's layout are in the layout's order.</param>
internal sealed record ModuleTensors(string Module, IReadOnlyList<int> SampleShape, int Outputs, IReadOnlyList<ModuleTensor> Tensors)
{
    // A checkpoint crosses the line to the controller again and again, and people freeze tensors to spare that line.
    private const int MaxCheckpointBytes = 16 << 10;

    /// <summary>The tensors for a checkpoint; null unless the trainer holds a user's module.</summary>
    public static ModuleTensors? ForCheckpoint(ModelSpec? model, ITrainer trainer) => Of(model, trainer, MaxCheckpointBytes);

    /// <summary>The tensors with all values; null unless the trainer holds a user's module.</summary>
    public static ModuleTensors? Whole(ModelSpec? model, ITrainer trainer) => Of(model, trainer, long.MaxValue);

    /// <summary>The layout of the job's values.</summary>
    public ParameterLayout ToLayout() =>
        ParameterLayout.Of(
            from tensor in Tensors
            where tensor.Kind is not null
            select (tensor.Name, tensor.Shape, tensor.Kind.GetValueOrDefault())
        );

    /// <summary>Checks a list that another program has sent.</summary>
    /// <param name="maxValues">The most values that its layout can have.</param>
    /// <exception cref="PayloadException">The list contradicts itself, or exceeds a limit.</exception>
    public ModuleTensors Checked(long maxValues)
    {
        var isSound =
            this is { Module.Length: > 0, Outputs: > 0, Tensors.Count: <= HeaderReader.MaxTensors }
            && IsShape(SampleShape)
            && Tensors.All(static tensor => tensor is { Name.Length: <= HeaderReader.LongestName } && IsShape(tensor.Shape))
            && Tensors.DistinctBy(static tensor => tensor.Name, StringComparer.Ordinal).Count() == Tensors.Count
            && HasAllValues(maxValues);
        return isSound ? this : throw new PayloadException("the checkpoint's list of the module's tensors is damaged; run the job again");
    }

    /// <summary>Takes omitted values from the file that the job started from.</summary>
    public ModuleTensors CompletedFrom(TensorFile start)
    {
        var stored = start.Header.Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        return this with { Tensors = [.. Tensors.Select(tensor => tensor.IsOmitted ? Completed(tensor) : tensor)] };

        ModuleTensor Completed(ModuleTensor tensor)
        {
            if (stored.GetValueOrDefault(tensor.Name) is not { } entry || !entry.Shape.SequenceEqual(tensor.Shape))
            {
                return tensor;
            }

            var values = new byte[tensor.ToEntry().Bytes];
            if (tensor.IsInteger)
            {
                start.Read(entry, MemoryMarshal.Cast<byte, long>(values.AsSpan()));
            }
            else
            {
                start.Read(entry, MemoryMarshal.Cast<byte, float>(values.AsSpan()));
            }

            return OmittedTensors.HashOf(values) == tensor.Hash ? tensor with { Values = values } : tensor;
        }
    }

    private static ModuleTensors? Of(ModelSpec? model, ITrainer trainer, long maxBytes) =>
        model is { NeedsModule: true, Module: { } name } ? (trainer as IModuleTrainer)?.TensorsOf(name, maxBytes) : null;

    private static bool IsShape(IReadOnlyList<int>? shape) =>
        shape is { Count: <= HeaderReader.MaxRank }
        && shape.All(static size => size >= 0)
        && shape.Aggregate(1.0, static (product, size) => product * Math.Max(1, size)) <= HeaderReader.MaxValues;

    private bool HasAllValues(long maxValues)
    {
        var counts = Tensors
            .Where(static tensor => tensor.Kind is not null)
            .ToDictionary(static tensor => tensor.Name, static tensor => tensor.ToEntry().Count, StringComparer.Ordinal);
        return counts.Values.Sum(static count => (long)count) <= maxValues
            && Tensors.Where(static tensor => tensor.SameAs is not null).Sum(static tensor => (long)tensor.ToEntry().Count)
                <= HeaderReader.MaxValues
            && Tensors.All(tensor =>
                tensor.Hash is not null
                    ? tensor is { Kind: null, SameAs: null } && (tensor.Values is null || tensor.Values.Length == tensor.ToEntry().Bytes)
                    : tensor is { IsInteger: false, Values: null }
                        && counts.GetValueOrDefault(tensor.SameAs ?? tensor.Name, -1) == tensor.ToEntry().Count
            );
    }
}
