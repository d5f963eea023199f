using System.Buffers;

namespace FlameEdge.Telemetry.Media;

/// <summary>Frees the coefficients that the decoder of a progressive JPEG leaves in the shared pool.</summary>
/// <remarks>For a 4K frame, the pool would keep 48 MiB, and 16 MiB more for each further thread that has decoded one.</remarks>
internal static class DecoderPool
{
    // A full HD frame has fewer pixels.
    private const int LeastValues = 1 << 21;

    // The decoder rounds each side up to whole blocks.
    private const int Block = 16;

    /// <summary>Call it on the thread that has decoded a picture of this shape.</summary>
    public static void Empty(int[] shape)
    {
        try
        {
            TakeAll(shape);
        }
        catch (OutOfMemoryException)
        {
            // The pool has tried to allocate, so it has none of this size left. The picture must not be lost for that.
        }
    }

    private static void TakeAll(int[] shape)
    {
        // A channel of colour may have a half or a quarter of the values.
        for (var length = Whole(shape[1]) * Whole(shape[2]); length > LeastValues; length /= 2)
        {
            // The pool cannot be cleared. It is empty when it has to allocate.
            var before = GC.GetAllocatedBytesForCurrentThread();
            while (GC.GetAllocatedBytesForCurrentThread() - before < length)
            {
                _ = ArrayPool<short>.Shared.Rent(length);
            }
        }

        static int Whole(int side) => (side + Block - 1) / Block * Block;
    }
}
