using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Models.Loading;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Arrays, pictures and recordings, from their bytes to samples.</summary>
internal static class SampleParsers
{
    private static readonly byte[] s_x = NpzBytes.Array(">f4", [2, 2, 2], [1, 2, 3, 4, 5, 6, 7, 8], isFortran: true);
    private static readonly byte[] s_y = NpzBytes.Array("|u1", [2], [1, 0]);

    public static Parser[] All() =>
        [
            Of("npz file", () => [NpzBytes.Of(("x", s_x), ("y", s_y))], LoadArrays),
            Of("npy arrays", () => [Parts.Join(s_x, s_y)], input => LoadArrays(Packed(Parts.Split(input)))),
            Of(
                "WAV file",
                () => [new WavBytes().Of(0, 0.5, 0, -1), new WavBytes(24, 2) { IsExtensible = true }.Of(0, 0.5, 0, -1)],
                input =>
                    LoadFolder(
                        new()
                        {
                            Format = "wav",
                            Window = new() { Samples = 2 },
                        },
                        "wav/ok/a.wav",
                        input
                    )
            ),
            Of(
                "picture file",
                () =>
                    [
                        PictureBytes.Grey([1, 2], [3, 4]),
                        PictureBytes.Bmp(1, 2),
                        PictureBytes.Tiff([1, 2]),
                        PictureBytes.Jpeg(
                            [
                                [10],
                                [200],
                            ],
                            beforeRestarts: new byte[12]
                        ),
                        PictureBytes.Jpeg(
                            [
                                [10, 200],
                            ],
                            orientation: 6
                        ),
                    ],
                input => LoadFolder(new() { Format = "images", Size = [4, 4] }, "images/ok/a.png", input)
            ) with
            {
                // A few bytes can hold a large picture of one colour.
                SpareBytes = 4L << 30,
            },
        ];

    private static Parser Of(string name, Func<IEnumerable<byte[]>> seeds, Action<byte[]> read) =>
        new(name, "Data.Samples", seeds, read, typeof(DatasetException));

    // The checksums of an archive would reject almost every changed array.
    private static byte[] Packed(IReadOnlyList<byte[]> arrays) => NpzBytes.Of(("x", arrays[0]), ("y", arrays[^1]));

    private static void LoadArrays(byte[] input) => Load(new() { Format = "npz", Paths = [Scratch.Write("a.npz", input)] });

    private static void LoadFolder(SourceSpec source, string file, byte[] input) =>
        Load(source with { Paths = [Path.GetFullPath(Path.Combine(Scratch.Write(file, input), "..", ".."))] });

    private static void Load(SourceSpec source) =>
        _ = new DatasetLoader()
            .Load(
                new()
                {
                    Id = new("rows"),
                    Source = source,
                    Standardize = new() { Kind = "local" },
                }
            )
            .Features;
}
