using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Sums in eight lanes on every processor, so that their order does not depend on it.</summary>
internal static class Lanes
{
    public const int Count = 8;

    /// <summary>The sum of the lanes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static float Total(Vector256<float> lanes)
    {
        var half = lanes.GetLower() + lanes.GetUpper();
        return (half[0] + half[1]) + (half[2] + half[3]);
    }
}
