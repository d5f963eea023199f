using FlameEdge.Files;
using FlameEdge.Onnx.Format;
using Google.Protobuf;

namespace FlameEdge.Onnx.Declared;

/// <summary>Keeps the stored tensors of a file once in memory, however many workers of this process open it. Thread-safe.</summary>
internal static class SharedWeights
{
    /// <summary>Below this size, the copies of a file are not worth a collection.</summary>
    public const int LargeBytes = 8 << 20;

    private static readonly Lock s_gate = new();
    private static readonly Dictionary<string, WeakReference<ByteString>> s_known = new(StringComparer.Ordinal);

    /// <summary>Shares the tensors of a large file that has just been read, and frees the copies that reading has left.</summary>
    public static void ShareIfLarge(ModelProto model)
    {
        if (model.CalculateSize() > LargeBytes)
        {
            Share(model.Graph);
            HeapRoom.GiveBack();
        }
    }

    /// <summary>Lets each tensor use the bytes of an open model's tensor with equal name and values. Such bytes never change.</summary>
    public static void Share(GraphProto graph)
    {
        lock (s_gate)
        {
            foreach (var (name, _) in s_known.Where(static pair => !pair.Value.TryGetTarget(out _)).ToList())
            {
                s_known.Remove(name);
            }

            foreach (var tensor in graph.Initializer.Where(static tensor => !tensor.RawData.IsEmpty))
            {
                if (s_known.TryGetValue(tensor.Name, out var known) && known.TryGetTarget(out var bytes) && bytes == tensor.RawData)
                {
                    tensor.RawData = bytes;
                }
                else
                {
                    s_known[tensor.Name] = new(tensor.RawData);
                }
            }
        }
    }
}
