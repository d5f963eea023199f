using FlameEdge.Torch.Native;

namespace FlameEdge.Torch.Tests.Native;

/// <summary>What finds a libtorch that computes wrong convolutions.</summary>
public class KnownConvolutionTests
{
    [Fact]
    public void Once_started_libtorch_convolves_right_on_every_processor()
    {
        TorchRuntime.Start();

        Assert.True(KnownConvolution.AreAllRight(known => known.ByTorch()));
    }

    [Theory]
    [InlineData(0, 1f)]
    [InlineData(1, float.PositiveInfinity)]
    [InlineData(2, float.NaN)]
    public void A_single_wrong_value_is_found(int part, float error)
    {
        Assert.True(KnownConvolution.AreAllRight(known => known.ByHand()));

        Assert.False(
            KnownConvolution.AreAllRight(known =>
            {
                var result = known.ByHand();
                float[][] parts = [result.Output, result.InputGradient, result.WeightGradient];
                parts[part][^1] += error;
                return result;
            })
        );
    }
}
