using System.Buffers;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Tests.Telemetry.Media;

public sealed class DecoderPoolTests
{
    [Fact]
    public void The_coefficients_of_a_4K_frame_do_not_stay_in_the_shared_pool()
    {
        const int Values = 3840 * 2160;
        int[] lengths = [Values, Values, Values / 2];
        var pool = ArrayPool<short>.Shared;
        var used = Array.ConvertAll(lengths, pool.Rent);
        Array.ForEach(used, array => pool.Return(array));

        DecoderPool.Empty([3, 2160, 3840]);

        Assert.Empty(lengths.Select(pool.Rent).Intersect(used));
    }
}
