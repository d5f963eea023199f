using FlameEdge.Models.Loops;
using FlameEdge.Testing;
using FlameEdge.Torch.Native;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests;

public sealed class TorchWeightsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public TorchWeightsTests() => TorchRuntime.Start();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(ScalarType.Float32)]
    [InlineData(ScalarType.Float64)]
    public void A_saved_module_answers_the_same_when_another_loads_it_in_any_precision(ScalarType type)
    {
        using var scope = NewDisposeScope();
        var rows = arange(12, float32).view(4, 3);
        var learned = nn.Sequential(nn.Linear(3, 2), nn.BatchNorm1d(2));
        var other = nn.Sequential(nn.Linear(3, 2, dtype: type), nn.BatchNorm1d(2, dtype: type));
        learned.call(rows);

        new TorchWeights(learned).Save(_folder["a.safetensors"]);
        new TorchWeights(other).Load(_folder["a.safetensors"]);

        learned.eval();
        other.eval();
        Assert.True(other.call(rows.to(type)).to(float32).allclose(learned.call(rows), atol: 1e-5));
        Assert.Equal(1, other.state_dict()["1.num_batches_tracked"].to(int64).item<long>());
        Assert.Equal("1.num_batches_tracked", Assert.Single(new TorchWeights(learned).Tensors, static tensor => tensor.IsInteger).Name);
    }
}
