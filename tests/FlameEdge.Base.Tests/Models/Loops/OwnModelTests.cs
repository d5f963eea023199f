using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Models.Loops;

public sealed class OwnModelTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Only_floating_tensors_that_are_not_frozen_travel_and_buffers_come_last()
    {
        using var model = Open(
            ["base.*"],
            ("z", "F16"),
            ("n.running_var", "F32"),
            ("count", "I64"),
            ("base.w", "F32"),
            ("1.moving_mean", "F64"),
            ("a", "F32")
        );
        float[] values = [-1, -1, -1, -1, -1, -1, -1, -1];

        model.Layout.KeepVariancesPositive(values);

        Assert.Equal(["a", "z", "1.moving_mean", "n.running_var"], model.Layout.Entries.Select(static entry => entry.Name));
        Assert.Equal(2, model.Layout.Entries.Count(static entry => entry.Kind == ParameterKind.Buffer));
        Assert.Equal([-1, -1, -1, -1, -1, -1, 1, 1], values);
    }

    [Fact]
    public void The_result_has_all_tensors_of_the_file_in_their_types_with_its_metadata()
    {
        using var model = Open(["frozen"], ("half", "F16"), ("frozen", "F64"), ("count", "I64"));

        model.Load([0.5f, 1.0001f]);
        model.Export(_folder["result"]);

        using var result = WeightFiles.Open(_folder["result"], DataFolder.Everywhere);
        Assert.Equal("pt", result.Header.Metadata["format"]);
        Assert.Equal(
            ["frozen F64 0101010101010101", "count I64 0101010101010101", "half F16 0038003C"],
            result.Header.Entries.Select(TextOf)
        );

        string TextOf(TensorEntry entry)
        {
            var bytes = new byte[Math.Min(8, entry.Bytes)];
            result.ReadBytes(entry.Offset, bytes);
            return $"{entry.Name} {entry.Type.Name} {Convert.ToHexString(bytes)}";
        }
    }

    [Fact]
    public void A_tensor_that_is_not_finite_must_be_frozen()
    {
        new ArrayWeights(new Dictionary<string, float[]> { ["mask"] = [float.NegativeInfinity], ["w"] = [1] }).Save(_folder["first"]);
        var model = new ModelSpec { Kind = "own", Path = _folder["first"] };

        Assert.Contains(
            "mask has values that are not finite",
            Assert.Throws<ModelMismatchException>(() => OwnModel.Check(model)).Message,
            StringComparison.Ordinal
        );
        OwnModel.Check(model with { Freeze = ["mask"] });
    }

    [Fact]
    public void A_file_without_floating_tensors_has_nothing_to_learn() =>
        Assert.Contains(
            "has 0 floating-point values",
            Assert.Throws<ModelMismatchException>(() => Open([], ("count", "I64"))).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("other", 2, "has no tensor of this name")]
    [InlineData("w", 3, "has it with the shape [3]")]
    public void Weights_that_do_not_fit_a_file_are_not_loaded(string name, int length, string reason)
    {
        Open([], ("w", "F32")).Dispose();
        var weights = new ArrayWeights(new Dictionary<string, float[]> { [name] = new float[length] });

        var error = Assert.Throws<ModelMismatchException>(() => weights.Load(_folder["first"]));

        Assert.Contains($"the tensor w with the shape [1, 2], but the model {reason}", error.Message, StringComparison.Ordinal);
    }

    // Each tensor has the shape [1, 2], and each of its bytes is 1.
    private OwnModel Open(string[] frozen, params (string Name, string Type)[] tensors)
    {
        var header = TensorHeader.Of(
            tensors.Select(static tensor => new TensorEntry(tensor.Name, TensorType.All.Single(type => type.Name == tensor.Type), [1, 2])),
            new Dictionary<string, string> { ["format"] = "pt" }
        );
        File.WriteAllBytes(_folder["first"], [.. header.ToBytes(), .. Enumerable.Repeat((byte)1, (int)header.DataBytes)]);
        return OwnModel.Open(
            new()
            {
                Kind = "own",
                Path = _folder["first"],
                Freeze = frozen,
            }
        );
    }
}
