using CsCheck;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Tests.Data.Samples;

public sealed class PictureTests : IDisposable
{
    private static readonly byte[] s_grey = PictureBytes.Grey([0, 51], [102, 255]);
    private static readonly byte[] s_jpeg = PictureBytes.Jpeg([
        [10, 200, 90],
        [250, 30, 140],
    ]);
    private readonly SampleFolder _site = new("images");

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData(0, 8, "0033", new[] { 0, 51 })]
    [InlineData(0, 1, "40", new[] { 0, 255 })]
    [InlineData(0, 16, "3333FFFF", new[] { 51, 255 })]
    [InlineData(4, 8, "33FF0000", new[] { 51, 255 })]
    [InlineData(2, 8, "010203040506", new[] { 1, 4, 2, 5, 3, 6 })]
    [InlineData(2, 16, "010102020303040405050606", new[] { 1, 4, 2, 5, 3, 6 })]
    [InlineData(3, 8, "0100", new[] { 40, 10, 50, 20, 60, 30 })]
    [InlineData(6, 8, "010203FF00000033", new[] { 1, 204, 2, 204, 3, 204 })]
    public void Each_kind_of_png_gives_its_levels_by_channel(byte colourType, byte bits, string line, int[] levels)
    {
        (string, byte[])[] palette = colourType == 3 ? [("PLTE", [10, 20, 30, 40, 50, 60])] : [];
        _site.Write("ok/a.png", PictureBytes.Png(2, colourType, bits, [Convert.FromHexString(line)], palette));

        Assert.Equal([levels.Length / 2, 1, 2], _site.Load().SampleShape);
        Assert.Equal(levels, Levels(_site));
    }

    [Theory]
    [InlineData(1, new[] { 10, 200 }, 8, 16)]
    [InlineData(3, new[] { 200, 10 }, 8, 16)]
    [InlineData(6, new[] { 10, 200 }, 16, 8)]
    [InlineData(8, new[] { 200, 10 }, 16, 8)]
    public void A_photo_is_turned_upright(byte orientation, int[] firstAndLast, int height, int width)
    {
        _site.Write(
            "ok/a.JPG",
            PictureBytes.Jpeg(
                [
                    [10, 200],
                ],
                orientation
            )
        );

        Assert.Equal([1, height, width], _site.Load().SampleShape);
        Assert.Equal(firstAndLast, (int[])[Levels(_site)[0], Levels(_site)[^1]]);
    }

    [Fact]
    public void Pictures_of_other_sizes_get_the_size_of_most()
    {
        _site.Write("ok/a.png", s_grey);
        _site.Write("ok/b.png", s_grey);
        _site.Write("ok/c.png", PictureBytes.Grey([70, 70, 70], [70, 70, 70], [70, 70, 70], [70, 70, 70]));

        Assert.Equal([0, 51, 102, 255, 0, 51, 102, 255, 70, 70, 70, 70], Levels(_site));
    }

    [Fact]
    public void Shrinking_weights_the_pixels_by_their_distance()
    {
        using var site = new SampleFolder("images") { Size = [1, 2] };
        site.Write("ok/a.png", PictureBytes.Grey([0, 70, 140, 210]));

        // The weights are 3, 3 and 1 of 7.
        Assert.Equal([50, 160], Levels(site));
    }

    [Theory]
    [InlineData(new[] { 3, 2, 2 }, new[] { 3, 2, 2 })]
    [InlineData(new[] { 4, 6, 3 }, new[] { 3, 4, 6 })]
    [InlineData(new[] { 1, 0, 0 }, new[] { 1, 2, 2 })]
    [InlineData(new[] { 4 }, new[] { 1, 2, 2 })]
    public void The_model_sets_channels_and_size(int[] input, int[] shape)
    {
        _site.Write("ok/a.png", s_grey);

        var report = new DatasetLoader().Survey(ReferenceSpecs.Dataset(_site.Source) with { ModelSample = new(input) });

        Assert.Equal(shape, report.Shape);
    }

    [Fact]
    public void Litter_is_skipped_and_a_damaged_file_is_named()
    {
        _site.Write("worn/A.PNG", s_grey);
        _site.Write("ok/day-1/b.png", s_grey);
        _site.Write("ok/.DS_Store", [1]);
        _site.Write("ok/._b.png", [1]);
        _site.Write("ok/Thumbs.db", [1]);
        _site.Write("ok/cut.png", s_grey[..^20]);
        _site.Write("ok/cut.jpg", s_jpeg[..^6]);

        var report = _site.Survey();

        Assert.Equal([new("ok", 1), new("worn", 1)], report.Classes);
        Assert.Equal(2, report.Warnings.Count);
        Assert.Contains("ok/cut.jpg is left out: it cannot be read", report.Warnings[0], StringComparison.Ordinal);
        Assert.Contains("ok/cut.png is left out: it cannot be read", report.Warnings[1], StringComparison.Ordinal);
        Assert.DoesNotContain(report.WarningsForOthers, static warning => warning.Contains("cut.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_site_without_a_class_and_without_colour_learns_with_the_others()
    {
        using var other = new SampleFolder("images");
        other.Write(
            "ok/a.png",
            PictureBytes.Png(
                2,
                2,
                8,
                [
                    [1, 2, 3, 4, 5, 6],
                    [1, 2, 3, 4, 5, 6],
                ]
            )
        );
        other.Write("worn/a.png", s_grey);
        _site.Write("worn/a.png", s_grey);

        var description = DataDescription.Of([other.Survey(), _site.Survey()]);
        var rows = new DatasetLoader().Load(ReferenceSpecs.Dataset(_site.Source), description).Rows;

        Assert.Equal([3, 2, 2], rows.SampleShape);
        Assert.Equal([1], rows.Labels.ToArray());
    }

    [Fact]
    public void Too_many_pixels_are_refused_from_the_header()
    {
        _site.Write("ok/huge.png", PictureBytes.Png(20_000, 20_000, 2, 8, [("IDAT", [1])]));

        Assert.Contains("huge.png: the picture has 20000 x 20000 pixels, and at most 250000000", _site.Refused(), StringComparison.Ordinal);
    }

    [Fact]
    public void Pictures_stay_bytes_and_have_one_scale_for_a_channel()
    {
        _site.Write("ok/a.png", s_grey);
        var row = new float[4];

        var rows = TemporaryFiles.Load(_site.Source, standardize: new() { Kind = "local" });
        rows.CopyRow(0, row);

        // The levels have the mean 102 and the variance 9103.5.
        Assert.True(rows.IsCompact);
        Assert.Equal([-102, -51, 0, 153], row.Select(static value => Math.Round(value * Math.Sqrt(9103.5), 3)));
    }

    [Fact]
    public void A_changed_or_cut_png_is_refused_or_keeps_its_pixels() =>
        Gen.Select(Gen.Int[0, s_grey.Length - 1], Gen.Byte, Gen.Bool)
            .Seeded()
            .Sample(
                (at, value, isCut) =>
                {
                    _site.Write("ok/a.png", isCut ? s_grey[..at] : [.. s_grey[..at], value, .. s_grey[(at + 1)..]]);
                    Assert.Equal([0, 0.2f, 0.4f, 1], _site.TryLoad() ?? [0, 0.2f, 0.4f, 1]);
                },
                iter: 300,
                threads: 1
            );

    [Fact]
    public void A_cut_jpeg_is_refused_or_keeps_its_pixels()
    {
        _site.Write("ok/a.jpg", s_jpeg);
        var whole = _site.Load().Features.ToArray();
        for (var length = 0; length < s_jpeg.Length; length++)
        {
            _site.Write("ok/a.jpg", s_jpeg[..length]);
            Assert.Equal(whole, _site.TryLoad() ?? whole);
        }
    }

    [Fact]
    public void Bmp_and_tiff_give_their_levels_and_are_refused_if_cut_off()
    {
        foreach (
            var (name, content) in new[]
            {
                ("a.bmp", PictureBytes.Bmp(51, 255)),
                ("a.TIFF", PictureBytes.Tiff([0x3333, 0xFFFF], gap: 2 << 20)),
            }
        )
        {
            using var site = new SampleFolder("images");
            site.Write($"ok/{name}", content);
            Assert.Equal([51, 255], Levels(site)[..2]);

            site.Write($"ok/{name}", content[..^6]);
            Assert.Null(site.TryLoad());
        }
    }

    [Fact]
    public void Ten_bits_of_sixteen_are_found_and_fill_all_levels_if_the_job_names_them()
    {
        using var named = new SampleFolder("images") { Bits = 10 };
        named.Write("ok/a.tif", PictureBytes.Tiff([0, 205, 1023, 2000]));
        _site.Write("ok/a.tif", PictureBytes.Tiff([0, 205, 1023]));

        Assert.Equal([0, 51, 255, 255], Levels(named));
        Assert.Empty(named.Survey().Warnings);
        Assert.Equal(10, DataDescription.Of([named.Survey()]).Bits);
        Assert.EndsWith("write bits: 10 in the dataset.", Assert.Single(_site.Survey().Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_frame_without_huffman_tables_gets_the_usual_ones()
    {
        // With those tables, 100 100 is a step of 4 from the level 128, and 1010 ends the block.
        var frame = PictureBytes.Jpeg([
            [0],
        ]);
        var tables = frame.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xFF, 0xC4]);
        var scan = frame.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xFF, 0xDA]);
        _site.Write("ok/a.jpg", [.. frame[..tables], .. frame[scan..(scan + 10)], 0b100_100_10, 0b10_111111, 0xFF, 0xD9]);

        Assert.All(Levels(_site), static level => Assert.Equal(132, level));
    }

    [Fact]
    public void Stray_bytes_before_restart_markers_change_no_pixel() =>
        Gen.Byte[0, 254]
            .Array[1, 30]
            .Seeded()
            .Sample(
                stray =>
                {
                    _site.Write(
                        "ok/a.jpg",
                        PictureBytes.Jpeg(
                            [
                                [10, 200],
                                [250, 30],
                                [90, 140],
                            ],
                            beforeRestarts: stray
                        )
                    );
                    Assert.Equal([10, 200, 250, 30, 90, 140], Levels(_site).Distinct());
                },
                iter: 30,
                threads: 1
            );

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_partial_last_block_counts_only_in_part(byte orientation)
    {
        // The decoder shrinks 129 pixels to nine blocks of 16, of which the last has one pixel.
        using var site = new SampleFolder("images") { Size = [4, 4] };
        var ramp = Enumerable.Range(0, 129).Select(static x => (byte)x).ToArray();
        site.Write("ok/a.png", PictureBytes.Png(129, 0, 8, [.. Enumerable.Repeat(ramp, 129)], ("eXIf", PictureBytes.Exif(orientation))));
        var former = DataDescription.Of([site.Survey()]) with { SampleRules = SampleRules.Former };

        var formerRows = new DatasetLoader().Load(ReferenceSpecs.Dataset(site.Source), former).Rows.Features.ToArray();

        // The inner pixels of a ramp have the levels of their centres, 47.9 and 80.1, and the decoder rounds each block up by 0.5.
        Assert.Equal([48, 81], Levels(site)[1..3].Order());
        Assert.Equal([54, 90], formerRows[1..3].Select(static value => (int)Math.Round(value * 255)).Order());
    }

    private static int[] Levels(SampleFolder site) =>
        [.. site.Load().Features.ToArray().Select(static value => (int)Math.Round(value * 255))];
}
