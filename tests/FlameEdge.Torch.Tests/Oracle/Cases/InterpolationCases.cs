using static FlameEdge.Torch.Tests.Oracle.Cases.AllCases;
using static FlameEdge.Torch.Tests.Oracle.Operand;
using static FlameEdge.Torch.Tests.Oracle.OracleCase;
using static TorchSharp.torch;
using F = TorchSharp.torch.nn.functional;

namespace FlameEdge.Torch.Tests.Oracle.Cases;

/// <summary>Resize with linear and cubic weights.</summary>
internal static class InterpolationCases
{
    public static IEnumerable<OracleCase> All =>
        [
            Graph(
                    "Resize bilinear twofold",
                    [X(2, 3, 4, 5)],
                    (g, v) => g.Op("Resize", [v[0], default, g.Tensor([4], [1, 1, 2, 2])], A("mode", "linear")),
                    t => F.interpolate(t[0], [8, 10], mode: InterpolationMode.Bilinear, align_corners: false)
                )
                .Batched(),
            Sized("bilinear with aligned corners", [2, 3, 4, 5], [7, 3], InterpolationMode.Bilinear, isAligned: true),
            Sized("linear of a signal", [2, 3, 6], [15], InterpolationMode.Linear, isAligned: false),
            Sized("bicubic", [2, 2, 5, 4], [9, 6], InterpolationMode.Bicubic, isAligned: false),
        ];

    // The sizes are computed from those of the input, as exporters write them.
    private static OracleCase Sized(string note, long[] shape, long[] sizes, InterpolationMode mode, bool isAligned) =>
        Graph(
                $"Resize {note}",
                [X(shape)],
                (g, v) =>
                    g.Op(
                        "Identity",
                        g.Op(
                            "Resize",
                            [v[0], default, default, g.Concat(0, v[0].Shape().Slice(0, 0, 2), g.Integers(sizes))],
                            A("mode", mode == InterpolationMode.Bicubic ? "cubic" : "linear"),
                            A("coordinate_transformation_mode", isAligned ? "align_corners" : "half_pixel")
                        )
                    ),
                t => F.interpolate(t[0], sizes, mode: mode, align_corners: isAligned)
            )
            .Batched();
}
