using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>A layer or a tensor that a module holds, but does not list among its layers or parameters.</summary>
/// <param name="Path">The fields that lead to it, such as <c>hidden[1]</c>.</param>
/// <param name="Layer">The layer; null for a tensor.</param>
/// <param name="IsLearned">True if it holds a tensor that asks for a gradient.</param>
internal sealed record StrayPart(string Path, nn.Module? Layer, bool IsLearned)
{
    /// <summary>The layer's running statistics and constants.</summary>
    public IEnumerable<Tensor> Buffers =>
        Layer?.named_buffers().Select(static pair => pair.buffer).Where(static buffer => !buffer.IsInvalid) ?? [];

    /// <summary>True if the layer is a dropout, or contains one.</summary>
    public bool HasDropout =>
        Layer is not null
        && Layer.modules().Append(Layer).Any(static layer => layer.GetType().Name.Contains("Dropout", StringComparison.Ordinal));
}
