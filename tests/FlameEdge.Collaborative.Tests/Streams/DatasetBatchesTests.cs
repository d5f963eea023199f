using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Streams;

public class DatasetBatchesTests
{
    [Theory]
    [InlineData(200, null, null, 50, 200)]
    [InlineData(18, null, null, 6, 68)]
    [InlineData(18, null, 100, 6, 106)]
    [InlineData(18, 50, null, 50, 68)]
    [InlineData(18, 5, null, 5, 18)]
    public void A_short_recording_has_batches_after_its_warm_up(int pass, int? warmUp, int? batches, int expectedWarmUp, int length)
    {
        var stream = new DatasetBatches(Numbered(16 * pass), null, Job(new() { GivenWarmUp = warmUp, Batches = batches }));

        Assert.Equal((expectedWarmUp, length), (stream.WarmUp, stream.Length));
    }

    [Fact]
    public void Folders_are_shuffled_by_the_seed_and_learned_once_more_after_the_warm_up()
    {
        var data = Numbered(1000);
        var stream = new DatasetBatches(data, null, Job(new()), shuffleSeed: 1);

        float[] pass = [.. Enumerable.Range(0, 63).SelectMany(batch => stream.At(batch).Samples.ToArray()).Take(1000)];

        Assert.Equal((50, 50 + 62), (stream.WarmUp, stream.Length));
        Assert.Equal(data.Features.ToArray(), pass.Order());
        Assert.Equal(pass[..16].Select(static row => row < 500 ? 0 : 1), stream.At(0).Labels.ToArray());
        Assert.InRange(stream.At(0).Labels.Span.Count(0), 3, 13);
        Assert.Equal(pass[..16], new DatasetBatches(data, null, Job(new()), shuffleSeed: 1).At(0).Samples.ToArray());
    }

    [Theory]
    [InlineData(1, 61)]
    [InlineData(15, 61)]
    [InlineData(400, 60)]
    public void The_rows_after_the_last_whole_batch_are_learned_if_their_class_is_rare(int faultRows, int length)
    {
        const int Rows = (16 * 60) + 3;
        int[] labels = [.. Enumerable.Range(0, Rows).Select(row => row < Rows - faultRows ? 0 : 1)];

        var stream = new DatasetBatches(new("rows", [1], 2, Numbered(Rows).Features, labels), null, Job(new()));

        Assert.Equal(length, stream.Length);
        Assert.Equal(length == 61 ? Rows - 1 : Rows - 4, stream.At(length - 1).Samples.Span[15]);
        Assert.Equal(0, stream.At(length).Samples.Span[0]);
    }

    private static JobSpec Job(CanoeSpec canoe) => JobTexts.Sound(CanoeJobs.OfCorners("rows", "memory", "\"rows\"")) with { Canoe = canoe };

    // A row's value is its number. The first half is one class, and the second half another.
    private static Dataset Numbered(int rows) =>
        new(
            "rows",
            [1],
            2,
            Enumerable.Range(0, rows).Select(static row => (float)row).ToArray(),
            Enumerable.Range(0, rows).Select(row => 2 * row / rows).ToArray()
        );
}
