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

    [Fact]
    public void A_saved_module_names_its_frozen_parameters_and_its_buffers()
    {
        using var scope = NewDisposeScope();
        var first = nn.Linear(3, 2, hasBias: false);
        first.weight.requires_grad = false;

        new TorchWeights(nn.Sequential(first, nn.BatchNorm1d(2))).Save(_folder["a.safetensors"]);

        using var model = OwnModel.Open(new() { Kind = "own", Path = _folder["a.safetensors"] });
        Assert.Equal("0.weight", Assert.Single(model.Base.Names));
        Assert.Equal(
            ["1.bias Trainable", "1.weight Trainable", "1.running_mean Buffer", "1.running_var Buffer"],
            model.Layout.Entries.Select(static entry => $"{entry.Name} {entry.Kind}")
        );
    }
}
