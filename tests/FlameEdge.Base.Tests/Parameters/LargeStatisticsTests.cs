using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Tests.Parameters;

/// <summary>An exact sum holds running statistics far beyond the bound of weights.</summary>
public class LargeStatisticsTests
{
    private static readonly SumStep s_plain = SumStep.For(1 << 20, 1024);
    private static readonly SumStep s_step = s_plain with { Statistics = new(2, 3) };

    [Fact]
    public void The_mean_is_the_true_one_in_any_order_and_small_values_keep_their_bits()
    {
        var generator = new PortableRandom(3);
        List<(int Weight, float[] Values)> updates =
        [
            .. Enumerable
                .Range(0, 20)
                .Select(_ => (1 + generator.Below(50_000), new[] { Draw(1), Draw(1), Draw(1e11), Draw(2000), Draw(1e-3), Draw(1) })),
        ];

        var mean = MeanOf(updates, s_step);

        Assert.Equal(mean, MeanOf(updates.AsEnumerable().Reverse(), s_step));
        Assert.All([2, 3], at =>
            Assert.Equal((float)(updates.Sum(one => (double)one.Weight * one.Values[at]) / updates.Sum(one => one.Weight)), mean[at])
        );
        Assert.Equal(MeanOf(updates.Select(one => (one.Weight, one.Values[4..])), s_plain), mean[4..]);

        float Draw(double size) => (float)(size * generator.NextDouble());
    }

    [Theory]
    [InlineData(1, 1025f)]
    [InlineData(5, -1025f)]
    [InlineData(3, 2e12f)]
    public void An_update_with_one_value_beyond_its_bound_changes_nothing(int index, float value)
    {
        var layout = ParameterLayout.Of([("values", [6], ParameterKind.Trainable)]);
        float[] sound = [1, 2, 3e9f, 4, 5, 6];
        var refused = sound.ToArray();
        refused[index] = value;
        var encoded = new System.Buffers.ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(layout, refused, encoded);
        var sum = new ExactSum(6, s_step);
        var mean = new float[6];

        Assert.Equal(SumRefusal.None, sum.Add(3, [0, 1, 2, 3, 4, 5], sound));
        Assert.Equal(SumRefusal.ValueOutOfRange, sum.Add(3, refused));
        Assert.Equal(SumRefusal.ValueOutOfRange, UpdateCodec.Plain.Fold(new(encoded.WrittenMemory), layout, 3, sum));

        sum.AddMean(mean, mean);
        Assert.Equal(sound, mean);
    }

    private static float[] MeanOf(IEnumerable<(int Weight, float[] Values)> updates, SumStep step)
    {
        var all = updates.ToList();
        var mean = new float[all[0].Values.Length];
        var sum = new ExactSum(mean.Length, step);
        Assert.All(all, update => Assert.Equal(SumRefusal.None, sum.Add(update.Weight, update.Values)));
        sum.Mean(mean);
        return mean;
    }
}
