using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Streams;

/// <summary>
/// Provides a dataset as a stream of batches, in the order of its rows. It starts again from the first row if more batches are needed.
/// </summary>
internal sealed class DatasetBatches : IBatchSource
{
    private readonly Dataset _data;
    private readonly Dataset? _test;
    private readonly int _size;
    private readonly int _pass;
    private readonly int[]? _order;

    /// <summary>Creates the stream of <paramref name="data"/> with the settings of <paramref name="job"/>.</summary>
    /// <param name="data">The site's rows.</param>
    /// <param name="test">The rows on which the site is scored; null for none.</param>
    /// <param name="job">Batch size, warm-up, length and names of the classes.</param>
    /// <exception cref="DatasetException">There are fewer rows than a batch, or other classes than the job names.</exception>
    public DatasetBatches(Dataset data, Dataset? test, JobSpec job)
        : this(data, test, job, shuffleSeed: null) { }

    /// <summary>With a seed, the rows are shuffled. That suits folders by class, which have no order in time.</summary>
    internal DatasetBatches(Dataset data, Dataset? test, JobSpec job, ulong? shuffleSeed)
    {
        _data = data;
        _test = test;
        _size = job.Training.BatchSize ?? data.Count;
        if (data.Count < Math.Max(_size, 1))
        {
            throw new DatasetException(
                $"the dataset '{data.Name}' has {data.Count} rows, fewer than one batch of {_size}; give more rows, or a smaller training.batchSize"
            );
        }

        var named = job.Canoe.Classes.Count;
        if (named > 0 && named < data.ClassCount)
        {
            throw new DatasetException(
                $"the dataset '{data.Name}' has {data.ClassCount} classes, but canoe.classes names {named}; name them all, in the order of the labels"
            );
        }

        test?.RequireFit(data.FeatureCount, named > 0 ? named : data.ClassCount);
        Classes =
            named > 0
                ? job.Canoe.Classes
                :
                [
                    .. Enumerable
                        .Range(0, data.ClassCount)
                        .Select(label => label.ToString(System.Globalization.CultureInfo.InvariantCulture)),
                ];
        if (shuffleSeed is { } seed)
        {
            _order = [.. Enumerable.Range(0, data.Count)];
            new PortableRandom(seed).Shuffle(_order);
        }

        _pass = (data.Count / _size) + (_order is null && EndsWithRareClass(data, _size) ? 1 : 0);
        var isShort = _pass <= job.Canoe.WarmUp;

        // A fault that passes during the warm-up gets no help, so the default leaves most of a short recording outside it.
        WarmUp = isShort && _order is null && job.Canoe.GivenWarmUp is null ? _pass / 3 : job.Canoe.WarmUp;
        var whole = isShort || _order is not null ? job.Canoe.WarmUp + _pass : _pass;
        Length = job.Canoe.Batches is { } batches ? (long)WarmUp + batches : whole;
    }

    public IReadOnlyList<string> Classes { get; }

    public IReadOnlyList<int> SampleShape => _data.SampleShape;

    public int WarmUp { get; }

    public long? Length { get; }

    public bool MayAsk(long index) => index >= WarmUp;

    public Batch At(long index)
    {
        if (_order is not null)
        {
            return Shuffled(index, _order);
        }

        var first = First(index);
        float[] converted = [];
        return new Batch(_data.RowsAt(first, _size, ref converted), _data.Labels.Slice(first, _size));
    }

    /// <summary>The row at which a batch begins.</summary>
    internal int First(long index) => (int)Math.Min(index % _pass * _size, _data.Count - _size);

    public TestRows? Test(long index) =>
        _test is null ? null : new TestRows(_test.Features, _test.Labels.ToArray(), [.. _test.Labels.ToArray().Distinct().Order()]);

    // The rows after the last whole batch may be most labels of a fault. They then get a batch that overlaps the one before.
    private static bool EndsWithRareClass(Dataset data, int size)
    {
        var whole = data.Count / size * size;
        return data.Labels[whole..].ToArray().Distinct().Any(label => data.Labels.Span[..whole].Count(label) < size);
    }

    private Batch Shuffled(long index, int[] order)
    {
        var samples = new float[_size * _data.FeatureCount];
        var labels = new int[_size];
        for (var place = 0; place < _size; place++)
        {
            var row = order[((index * _size) + place) % order.Length];
            _data.CopyRow(row, samples.AsSpan(place * _data.FeatureCount, _data.FeatureCount));
            labels[place] = _data.Labels.Span[row];
        }

        return new Batch(samples, labels);
    }
}
