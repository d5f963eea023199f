using CsCheck;
using FlameEdge.Telemetry.Modes;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Detecting;

public sealed class ModeFinderTests
{
    [Fact]
    public void A_column_has_the_finite_numbers_in_their_order_and_equal_ones_in_the_order_of_their_windows() =>
        Gen.OneOf(Gen.Float.Array[0, 300], Gen.Int[-40, 40].Select(static step => 20 + (step / 8f)).Array[0, 300])
            .Seeded()
            .Sample(static given =>
            {
                // Adding 0 removes the sign of -0, which a comparison does not see.
                var numbers = Array.ConvertAll(given, static number => number + 0f);
                var expected = numbers.Index().Where(static one => float.IsFinite(one.Item)).OrderBy(static one => one.Item).ToList();

                var column = SortedColumn.Of([.. numbers.Select(static number => new[] { number })], 0);

                Assert.Equal(expected, column.Rows.Zip(column.Numbers));
            });

    [Fact]
    public void The_best_cut_is_the_one_that_trying_all_places_finds() =>
        Gen.Int[100, 140]
            .Array[10, 80]
            .Where(static steps => steps.Order().ToList() is var sorted && sorted[1] < sorted[^2])
            .Seeded()
            .Sample(static steps =>
            {
                float[] sorted = [.. steps.Order().Select(static step => step / 4f)];
                var expected = Enumerable
                    .Range(2, sorted.Length - 3)
                    .Where(low => sorted[low] > sorted[low - 1])
                    .Max(low => DistanceOf(sorted[..low], sorted[low..], sorted[sorted.Length / 2]));

                var cut = new CutSearch(sorted.Length, least: 2).Best([new(sorted, [])], sorted.Length);

                Assert.Equal(expected, cut.Distance, tolerance: 1e-4 * expected);
            });

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Each_level_in_a_row_becomes_a_mode(int levels)
    {
        List<float[]> windows = [.. Enumerable.Range(0, 240).Select(row => new[] { row % 7, (10f * (row % levels)) + (row % 5 / 10f) })];

        var modes = ModeFinder.Find(windows, valueCount: 2, most: 4);

        Assert.Equal(levels, modes.Count);
        Assert.All(modes, mode => Assert.Single(mode.Rows.DistinctBy(row => row % levels)));
    }

    private static double DistanceOf(float[] low, float[] high, float median) =>
        (high.Average() - low.Average()) / (DeviationOf(low) + DeviationOf(high) + (1e-3 * median));

    private static double DeviationOf(float[] numbers) => Math.Sqrt(numbers.Average(number => Math.Pow(number - numbers.Average(), 2)));
}
