using FlameEdge.Collaborative.Regression;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Streams;

/// <summary>Provides a dataset whose labels are bands of a measured value as a stream of values. The bands are the regions.</summary>
internal sealed class ValueBatches : IBatchSource
{
    private readonly DatasetBatches _rows;
    private readonly float[] _values;
    private readonly Dataset? _test;
    private readonly float[] _testValues;

    /// <summary>Creates the stream of <paramref name="data"/> with the settings of <paramref name="job"/>.</summary>
    /// <param name="data">The site's rows.</param>
    /// <param name="test">The rows on which the site is scored; null for none.</param>
    /// <param name="value">The name and scale of the value.</param>
    /// <param name="job">Batch size, warm-up and length.</param>
    /// <exception cref="DatasetException">
    /// The labels are classes, the test rows have other bands, or there are fewer rows than one batch.
    /// </exception>
    public ValueBatches(Dataset data, Dataset? test, ValueSpec value, JobSpec job)
    {
        var measured = Measured(data);
        _rows = new DatasetBatches(data, test, job);
        _values = Scaled(measured, value);
        (_test, _testValues) = (test, test is null ? [] : Scaled(Measured(test), value));
        if (test is not null && !Measured(test).Limits.SequenceEqual(measured.Limits))
        {
            throw new DatasetException($"'{test.Name}' has other bands than '{data.Name}'; give both the same");
        }

        // A value on a band's limit belongs to the lower band, but one on a region's edge to the upper region. So each edge is the next
        // float above its limit.
        Regions = new ValueRegions(
            FormattableString.Invariant($"({value.Name} − {value.Center}) / {value.Deviation}"),
            [.. measured.Limits.Select(limit => MathF.BitIncrement(Scaled(limit, value)))]
        );
        Classes = Regions.Names;
    }

    /// <summary>The dataset's bands, as regions of the scaled value.</summary>
    public ValueRegions Regions { get; }

    public IReadOnlyList<string> Classes { get; }

    public IReadOnlyList<int> SampleShape => _rows.SampleShape;

    public int WarmUp => _rows.WarmUp;

    public long? Length => _rows.Length;

    public bool MayAsk(long index) => _rows.MayAsk(index);

    public Batch At(long index)
    {
        var batch = _rows.At(index);
        return batch with { Values = _values.AsMemory(_rows.First(index), batch.Labels.Length) };
    }

    // _test is set, so _rows has test rows.
    public TestRows? Test(long index) => _test is null ? null : _rows.Test(index)! with { Values = _testValues };

    private static MeasuredLabels Measured(Dataset data) =>
        data.Measured
        ?? throw new DatasetException(
            $"the labels of '{data.Name}' are classes, but canoe.value is to be predicted; name the measured column as label, and its bands: bands: [10, 20]"
        );

    private static float[] Scaled(MeasuredLabels measured, ValueSpec value) =>
        [.. measured.Values.ToArray().Select(number => Scaled(number, value))];

    private static float Scaled(double number, ValueSpec value) => (float)((number - value.Center) / value.Deviation);
}
