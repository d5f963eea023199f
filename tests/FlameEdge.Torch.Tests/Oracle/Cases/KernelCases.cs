using FlameEdge.Models;
using static FlameEdge.Torch.Tests.Oracle.Cases.AllCases;
using static FlameEdge.Torch.Tests.Oracle.Operand;
using static FlameEdge.Torch.Tests.Oracle.OracleCase;
using static TorchSharp.torch;
using F = TorchSharp.torch.nn.functional;

namespace FlameEdge.Torch.Tests.Oracle.Cases;

/// <summary>Our own operators, at seeded sizes that fill their vectors and blocks wholly, in part, and several times.</summary>
internal static class KernelCases
{
    public static IEnumerable<OracleCase> All =>
        [.. Enumerable.Range(0, 24).Select(Convolution), Normalized([5, 3]), Normalized([3, 2, 37]), Normalized([2, 3, 8, 4])];

    private static OracleCase Convolution(int seed)
    {
        var generator = new PortableRandom((ulong)seed, 9);
        var groups = 1 + generator.Below(3);
        var inputs = seed % 2 == 0 ? 1 : 1 + generator.Below(5);
        var outputs = seed % 2 == 0 ? 1 : 1 + generator.Below(35);
        var kernel = Two(1, 4);
        var strides = Two(1, 2);
        var dilations = Two(1, 2);
        long[] pads = [.. Two(0, 3), .. Two(0, 3)];
        return Node(
                $"Conv seeded {seed}",
                [X([2, groups * inputs, .. Two(7, 30)]), X([groups * outputs, inputs, .. kernel])],
                t => F.conv2d(F.pad(t[0], [pads[1], pads[3], pads[0], pads[2]]), t[1], null, strides, [0, 0], dilations, groups),
                A("group", groups),
                A("strides", strides),
                A("dilations", dilations),
                A("pads", pads)
            )
            .Batched();

        long[] Two(int least, int most) => [least + generator.Below(most - least + 1), least + generator.Below(most - least + 1)];
    }

    private static OracleCase Normalized(long[] shape) =>
        Graph(
                $"BatchNormalization trained with Relu [{string.Join(",", shape)}]",
                [X(shape), X(shape[1]), X(shape[1]), Constant(shape[1]), Positive(shape[1]) with { IsTrained = false }],
                (g, v) => g.Op("Relu", g.Op("BatchNormalization", 3, v, A("training_mode", 1))[0]),
                t => F.batch_norm(t[0], t[3].clone(), t[4].clone(), t[1], t[2], true).relu()
            )
            .Batched();
}
