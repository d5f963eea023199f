using System.Numerics;
using System.Text.Json;
using CsCheck;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data.Description;

public sealed class ExactMomentsTests
{
    // What sensors give: offsets far larger than the spread, empty cells, constants, and the odd value of another size.
    private static readonly Gen<double[]> s_columns = Gen.Select(Gen.Double[-1e6, 1e6], Gen.Double[-10, 10], (offset, size) =>
            (offset, spread: Math.Pow(10, size / 2))
        )
        .SelectMany(column =>
            Gen.Frequency(
                (8, Gen.Double[-1, 1].Select(value => column.offset + (value * column.spread))),
                (1, Gen.Const(double.NaN)),
                (1, Gen.Const(column.offset))
            ).Array[1, 200]
        );

    [Fact]
    public void Mean_and_deviation_are_those_of_two_passes_over_the_rows() =>
        s_columns
            .Seeded()
            .Sample(values =>
            {
                var table = new Column(values);
                var expected = FeatureStatistics.Of([(table, Rows(values))]);

                var moments = Assert.Single(TableMoments.Of(table, Rows(values)));

                // Two passes in double lose digits of the deviation where the mean is large beside it; the sums lose none.
                // For equal values, two passes can leave the rounding error of their mean in the place of 1.
                var deviation = values.Where(double.IsFinite).Distinct().Count() == 1 ? 1 : expected.Deviation[0];
                var lost = Math.Abs(expected.Mean[0]) / deviation * 1e-15;
                Assert.Equal(0, (moments.Mean - expected.Mean[0]) / Math.Max(1e-300, Math.Abs(expected.Mean[0])), 1e-12);
                Assert.Equal(1, moments.Deviation / deviation, 1e-12 + lost);
            });

    [Fact]
    public void Any_order_and_any_grouping_give_the_same_bits() =>
        Gen.Select(Gen.OneOf(s_columns, Gen.Double.Where(double.IsFinite).Array[0, 50]), Gen.Int[0, 1000])
            .Seeded()
            .Sample(
                (values, seed) =>
                {
                    var whole = Of(values);
                    var random = new Random(seed);
                    var shuffled = (double[])values.Clone();
                    random.Shuffle(shuffled);
                    var parts = shuffled.Chunk(random.Next(1, 20)).Select(Of).ToArray();
                    random.Shuffle(parts);

                    var merged = parts.Aggregate(ExactMoments.None, (sum, part) => sum.Plus(part));

                    Assert.Equal(whole, merged);
                    Assert.Equal((whole.Mean, whole.Deviation), (merged.Mean, merged.Deviation));
                    Assert.Equal(whole, JsonSerializer.Deserialize<ExactMoments>(JsonSerializer.Serialize(whole)));
                }
            );

    [Theory]
    [InlineData(new[] { 1e16, 1, -1e16 }, 1 / 3.0)] // In double the 1 is lost.
    [InlineData(new[] { 1e308, 1e308, 1e308 }, 1e308)] // In double the sum is infinite.
    [InlineData(new[] { double.Epsilon, double.Epsilon }, double.Epsilon)]
    [InlineData(new[] { 0.0, -0.0 }, 0.0)]
    [InlineData(new double[0], 0.0)]
    public void A_mean_is_rounded_once(double[] values, double mean) => Assert.Equal(mean, Of(values).Mean);

    [Fact]
    public void A_deviation_keeps_its_digits_beside_a_large_mean()
    {
        // The population deviation of x, x + 1, x + 2 is √(2/3), whatever x is. Σx² − n·mean² in double gives 0 here.
        double[] values = [1e15, 1e15 + 1, 1e15 + 2];

        Assert.Equal(Math.Sqrt(2 / 3.0), Of(values).Deviation);
        Assert.Equal(1, Of([5, 5, 5]).Deviation);
    }

    [Fact]
    public void More_values_than_one_fold_holds_are_added_exactly()
    {
        var counter = new MomentsCounter();
        var largest = BitConverter.Int64BitsToDouble(0x3FFF_FFFF_FFFF_FFFF); // All bits of the mantissa.
        for (var i = 0; i < (1 << 20) + 3; i++)
        {
            counter.Add(-largest);
        }

        var moments = counter.ToMoments();

        Assert.Equal(Dyadic.Of(-((BigInteger)((1L << 53) - 1) * moments.Count), -52), moments.Sum);
        Assert.Equal((-largest, 1), (moments.Mean, moments.Deviation));
    }

    [Theory]
    [InlineData("")]
    [InlineData("1 1p0")]
    [InlineData("1 1p0 1p0 1p0")]
    [InlineData("-1 1p0 1p0")]
    [InlineData("1 1 1p0")]
    [InlineData("1 1p2000000000 1p0")]
    [InlineData("1 1p-2000000000 1p0")]
    [InlineData("1 111111111111p2147483647 1p0")]
    [InlineData("1 xp0 1p0")]
    [InlineData("0 1p0 0p0")]
    [InlineData("0 0p0 1p0")]
    [InlineData("2 3p0 1p0")] // Two values whose sum is 3 have squares of 4.5 at least.
    [InlineData("9999999999999 0p0 0p0")]
    public void What_no_values_add_up_to_is_refused(string text) =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<ExactMoments>($"\"{text}\""));

    [Fact]
    public void A_report_carries_them_and_has_one_for_each_feature()
    {
        var report = new DataReport { Source = "press-1.csv", Columns = [new() { Column = "temperature", Moments = [Of([1, 2, 4])] }] };

        var read = DescriptionText.ReadReport(DescriptionText.Write(report));

        Assert.Equal(report.Columns[0].Moments, read.Columns[0].Moments);
        Assert.Throws<PayloadException>(() =>
            DescriptionText.ReadReport(
                DescriptionText.Write(report with { Columns = [new() { Column = "temperature", Moments = [Of([1]), Of([1])] }] })
            )
        );
    }

    private static ExactMoments Of(double[] values) => TableMoments.Of(new Column(values), Rows(values))[0];

    private static int[] Rows(double[] values) => [.. Enumerable.Range(0, values.Length)];

    private sealed class Column : RowTable
    {
        private readonly double[] _values;

        [System.Diagnostics.CodeAnalysis.SetsRequiredMembers]
        public Column(double[] values)
        {
            _values = values;
            Name = "column";
            SampleShape = [1];
            ClassCount = 1;
            Labels = new int[values.Length];
        }

        public override void Read(int row, Span<double> features) => features[0] = _values[row];
    }
}
