using System.Text;
using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Samples;

public sealed class ArrayTests : TemporaryFiles
{
    private static readonly string[] s_types = ["|u1", "|i1", "<u2", ">i2", "<i4", ">u4", "<i8", ">u8", "<f2", "<f4", ">f4", "<f8", ">f8"];
    private static readonly byte[] s_x = NpzBytes.Array("<f4", [2, 2], [1, 2, 3, 4]);
    private static readonly byte[] s_y = NpzBytes.Array("<i8", [2], [1, 0]);

    [Fact]
    public void Every_type_and_order_gives_the_same_samples() =>
        Gen.Select(Gen.Int[0, s_types.Length - 1].Select(static at => s_types[at]), Gen.Int[1, 4], Gen.Int[1, 4], Gen.Bool)
            .Seeded()
            .Sample(
                (type, height, width, isFortran) =>
                {
                    var places = Enumerable.Range(0, 2 * height * width).ToList();
                    var stored = isFortran ? [.. places.OrderBy(at => (at % width, at / width % height))] : places;
                    var x = NpzBytes.Array(type, [2, height, width], stored.Select(static at => (double)at), isFortran);

                    Assert.Equal(places.Select(static at => (float)at), Load(Source(("x", x), ("y", s_y))).Features.ToArray());
                },
                iter: 150,
                threads: 1
            );

    [Fact]
    public void Labels_are_numbers_names_or_rows_with_a_single_one()
    {
        byte[] names = [.. NpzBytes.Header("<U4", [2]), .. Encoding.UTF32.GetBytes("wornok\0\0")];
        var oneHot = NpzBytes.Array("<f4", [2, 2], [0, 1, 1, 0]);

        Assert.All([s_y, names, oneHot], y => Assert.Equal([1, 0], Load(Source(("x", s_x), ("y", y))).Labels.ToArray()));
    }

    [Fact]
    public void Other_arrays_are_named_in_the_job()
    {
        var source = Source(("x_train", s_x), ("y_train", s_y), ("raw_train", s_x));

        Assert.Contains(
            "no array 'x', but [x_train, y_train, raw_train]; name one of them under 'features'",
            Refused(source),
            StringComparison.Ordinal
        );
        Assert.Equal(2, Load(source with { Features = [new() { Column = "x_train" }], Label = "y_train" }).Count);
    }

    [Theory]
    [InlineData("|O", 2, "array 'x' cannot be read: it holds Python objects")]
    [InlineData("<c8", 2, "it holds neither plain numbers nor texts")]
    [InlineData("<f4", 1_000_000, "its size is not the one in its header")]
    [InlineData("<f4", 1_000_000_000, "array 'x' has 8 GB, and at most 2 GB are read")]
    public void An_array_is_refused_from_its_header(string type, long width, string message) =>
        Assert.Contains(message, Refused(Source(("x", NpzBytes.Header(type, [2, width])), ("y", s_y))), StringComparison.Ordinal);

    [Fact]
    [Trait("group", "all")]
    public void A_changed_file_is_refused_or_keeps_its_values()
    {
        var file = NpzBytes.Of(("x", s_x), ("y", s_y));
        Gen.Select(Gen.Int[0, file.Length - 1], Gen.Byte)
            .Seeded()
            .Sample(
                (at, value) => Assert.Equal([1, 2, 3, 4], TryLoad([.. file[..at], value, .. file[(at + 1)..]]) ?? [1, 2, 3, 4]),
                iter: 600,
                threads: 1
            );
    }

    [Fact]
    [Trait("group", "all")]
    public void A_changed_header_is_refused_or_gives_all_values() =>
        Gen.Select(Gen.Int[0, s_x.Length - 17], Gen.Char["0123489(),'<>fiuUSOT \0"])
            .Seeded()
            .Sample(
                (at, letter) =>
                {
                    var file = NpzBytes.Of(("x", [.. s_x[..at], (byte)letter, .. s_x[(at + 1)..]]), ("y", s_y));
                    Assert.Equal(4, TryLoad(file)?.Length ?? 4);
                },
                iter: 600,
                threads: 1
            );

    [Theory]
    [InlineData("data", "labels")]
    [InlineData("x_train", "y_train", "x_test", "y_test")]
    public void The_only_arrays_that_fit_are_taken(params string[] names)
    {
        var rows = Load(Source([.. names.Select(static (name, at) => (name, at % 2 == 0 ? s_x : s_y))]));

        Assert.Equal([1, 2, 3, 4], rows.Features.ToArray());
        Assert.Equal([1, 0], rows.Labels.ToArray());
    }

    [Fact]
    public void A_network_of_convolutions_gets_the_channels_first_and_a_stored_run_keeps_its_shape()
    {
        var x = NpzBytes.Array("|u1", [2, 5, 1, 3], Enumerable.Range(0, 30).Select(static at => (double)at));
        var plain = ReferenceSpecs.Dataset(Source(("x", x), ("y", s_y)));
        var loader = new DatasetLoader();

        var turned = loader.Load(plain, DataDescription.Of([loader.Survey(plain with { TakesPlanes = true })])).Rows;
        var kept = loader.Load(plain with { TakesPlanes = true }, DataDescription.Of([loader.Survey(plain)])).Rows;

        Assert.Equal([3, 5, 1], turned.SampleShape);
        Assert.Equal([0, 3, 6, 9, 12, 1], turned.Features[..6].ToArray());
        Assert.Equal([5, 1, 3], kept.SampleShape);
    }

    private float[]? TryLoad(byte[] file)
    {
        try
        {
            return new DatasetLoader().Load(ReferenceSpecs.Dataset(Source(file))).Features.ToArray();
        }
        catch (DatasetException)
        {
            return null;
        }
    }

    private SourceSpec Source(params (string Name, byte[] Array)[] arrays) => Source(NpzBytes.Of(arrays));

    private SourceSpec Source(byte[] file) => new() { Format = "npz", Paths = [Write("a.npz", file)] };
}
