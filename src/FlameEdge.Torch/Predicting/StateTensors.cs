using System.Runtime.InteropServices;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Predicting;

/// <summary>Lists the tensors of a network's <c>state_dict</c>, and finds where a job keeps the values of each.</summary>
internal static class StateTensors
{
    /// <inheritdoc cref="IModuleTrainer.TensorsOf"/>
    public static IReadOnlyList<ModuleTensor> Of(Network network, long maxBytes)
    {
        var state = network.Module.state_dict();
        var layout = network.Tensors.Layout.Entries;
        var names = layout.Where(static entry => entry.Length > 0).ToDictionary(static entry => entry.Offset, static entry => entry.Name);
        List<ModuleTensor> tensors =
        [
            .. layout.Select(entry => new ModuleTensor(entry.Name, entry.Shape)
            {
                Kind = entry.Kind,
                SameAs = state.TryGetValue(entry.Name, out var own) && HolderOf(own) is { } holder && holder != entry.Name ? holder : null,
            }),
        ];

        var weights = new TorchWeights(network.Module);
        var others = weights.Tensors.ExceptBy(layout.Select(static entry => entry.Name), static one => one.Name, StringComparer.Ordinal);
        foreach (var other in others.OrderBy(one => state[one.Name].numel()))
        {
            if (HolderOf(state[other.Name]) is { } holder)
            {
                tensors.Add(new(other.Name, other.Shape) { SameAs = holder });
                continue;
            }

            var values = WeightFiles.BytesOf(weights, WeightFiles.EntryOf(other));
            maxBytes -= values.Length;
            tensors.Add(
                new(other.Name, other.Shape)
                {
                    IsInteger = other.IsInteger,
                    Hash = OmittedTensors.HashOf(values),
                    Values = maxBytes >= 0 ? values : null,
                }
            );
        }

        return tensors;

        // Learned tensors are views of one buffer, so a tensor under a second name is found by its address.
        string? HolderOf(Tensor tensor) =>
            tensor is { dtype: ScalarType.Float32, device_type: TorchSharp.DeviceType.CPU }
            && tensor.is_contiguous()
            && network.Tensors.Values.Overlaps(MemoryMarshal.Cast<byte, float>(tensor.bytes), out var offset)
                ? names.GetValueOrDefault(offset)
                : null;
    }
}
