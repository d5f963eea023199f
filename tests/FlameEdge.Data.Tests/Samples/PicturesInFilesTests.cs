using FlameEdge.Data;
using FlameEdge.Data.Loading;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Samples;

/// <summary>Solved jobs and predictions leave the pixels on the disk.</summary>
public sealed class PicturesInFilesTests : IDisposable
{
    private readonly SampleFolder _site = new("images") { Size = [224, 224] };

    public PicturesInFilesTests()
    {
        for (var at = 0; at < 40; at++)
        {
            _site.Write($"{(at % 2 == 0 ? "ok" : "worn")}/{at:00}.png", Picture(at % 4));
        }
    }

    private DatasetSpec Kept => ReferenceSpecs.Dataset(_site.Source);

    private DatasetSpec Solved => Kept with { IsReadOnce = true };

    private string FirstFile => Path.Combine(_site.Source.Paths[0], "ok", "00.png");

    public void Dispose() => _site.Dispose();

    [Fact]
    public void Rows_and_warnings_are_those_of_pictures_in_memory()
    {
        _site.Write("ok/cut.png", Picture(0)[..^30]);
        var loader = new DatasetLoader();

        var kept = loader.Survey(Kept with { HoldOut = 0.2 });
        var solved = loader.Survey(Solved with { HoldOut = 0.2 });

        Assert.Contains("cut.png is left out", Assert.Single(solved.Warnings), StringComparison.Ordinal);
        Assert.Equal(kept.Warnings, solved.Warnings);
        Assert.Equal((8, 8), (solved.Concerns?.Scored?.Compared, solved.Concerns?.Scored?.Copies));
        Assert.True(loader.Load(Kept).Features.Span.SequenceEqual(loader.Load(Solved).Features.Span));
    }

    [Fact]
    public void A_solved_job_fits_a_memory_that_its_pixels_do_not()
    {
        static Dataset Load(DatasetSpec dataset) =>
            ReadingBudget.Within(1_000_000, () => new DatasetLoader().Load(dataset), TestContext.Current.CancellationToken);

        Assert.Contains("limits.memoryBytes", Assert.Throws<DatasetException>(() => Load(Kept)).Message, StringComparison.Ordinal);
        Assert.True(Load(Solved).Features.Span.SequenceEqual(new DatasetLoader().Load(Kept).Features.Span));
    }

    [Theory]
    [InlineData(false, "has changed")]
    [InlineData(true, "has been removed")]
    public void A_file_that_changes_meanwhile_is_named_but_one_with_only_a_new_time_is_read(bool isRemoved, string fault)
    {
        var rows = new DatasetLoader().Load(Solved);
        var row = new float[rows.FeatureCount];
        File.SetLastWriteTimeUtc(FirstFile, DateTime.UnixEpoch);
        rows.CopyRow(0, row);
        File.WriteAllBytes(FirstFile, Picture(1));
        if (isRemoved)
        {
            File.Delete(FirstFile);
        }

        var error = Assert.Throws<DatasetException>(() => rows.CopyRow(0, row));

        Assert.EndsWith(
            $"00.png: the file {fault} since its folder was read; keep the pictures unchanged while they are used, and start again",
            error.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_prediction_of_a_large_folder_holds_no_pixels()
    {
        var report = new DatasetLoader().Survey(Solved with { Source = _site.Source with { Size = [800, 800] } });
        var description = DescriptionMerge.Of([new SourceReport("site", report)]).Description;

        var file = ReadingBudget.Within(
            1_000_000,
            () => MeasuredSamples.Read(_site.Source.Paths[0], description),
            TestContext.Current.CancellationToken
        );

        Assert.Equal((40, 800 * 800), (file.Count, file.Rows(39, 1).Numbers.Length));
    }

    [Theory]
    [InlineData(100_000, 1000)]
    [InlineData(600, 300)]
    public void Stored_pixels_leave_room_in_the_memory_and_on_the_disk(long freeBytes, long mostBytes) =>
        Assert.Equal(mostBytes, StoredPixels.MostBytes(memoryBytes: 8000, freeBytes));

    [Fact]
    public void Stored_pixels_are_read_back_each_from_its_place()
    {
        var store = StoredPixels.For(count: 2, new([1, 1, 2]));

        var first = store?.Add([1, 2]);
        var second = store?.Add([3, 4]);

        Assert.Equal([3, 4], second?.Invoke());
        Assert.Equal([1, 2], first?.Invoke());
    }

    private static byte[] Picture(int part)
    {
        var random = new PortableRandom((ulong)part);
        return PictureBytes.Grey([.. Enumerable.Range(0, 32 * 32).Select(_ => (byte)random.Below(256)).Chunk(32)]);
    }
}
