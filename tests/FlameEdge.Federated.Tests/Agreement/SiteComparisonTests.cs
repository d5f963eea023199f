using FlameEdge.Federated.Agreement.Sites;
using FlameEdge.Models.Description;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary>The sites' sums show a column in another unit, and sound differences between sites pass.</summary>
public sealed class SiteComparisonTests
{
    private const int Rows = 200;

    private static readonly DataDescription s_pooled = new()
    {
        Classes = ["ok", "worn"],
        Standardize = "pooled",
        Features = [new() { Column = "amps" }],
    };

    [Theory]
    [InlineData(new[] { 1, 1, 1, 1000.0 }, "site-3: the values of 'amps' are about 1000 times larger than at the other sites")]
    [InlineData(new[] { 0.01, 1, 1 }, "site-0: the values of 'amps' are about 100 times smaller than at the other sites")]
    [InlineData(new[] { 1000.0, 1 }, "site-0: the values of 'amps' are about 1000 times larger than in site-1")]
    [InlineData(new[] { 1, 1000.0, 1, 1001, 1 }, "site-1, site-3: the values of 'amps' are about 1000 times larger")]
    public void Sites_in_another_unit_are_refused_by_name(double[] factors, string named)
    {
        DataReport[] sites = [.. factors.Select(static (factor, at) => Site(at, row => factor * Current(row)))];

        Assert.StartsWith(named, SiteComparison.Of(s_pooled, sites).Refusal, StringComparison.Ordinal);
        AssertPasses(SiteComparison.Of(s_pooled with { Standardize = "local" }, sites));
        AssertPasses(SiteComparison.Of(s_pooled with { Features = [new() { Column = "heat" }] }, sites));
    }

    [Theory]
    [InlineData("a larger machine")]
    [InlineData("a steady machine")]
    [InlineData("a counter")]
    [InlineData("a rated value")]
    [InlineData("a rare event")]
    [InlineData("another class")]
    public void Sound_differences_pass(string difference)
    {
        DataReport[] sites = difference switch
        {
            "a larger machine" => BesideUsual(static row => 20 * Current(row)),
            "a steady machine" => BesideUsual(static row => 9 + (Current(row) / 1000)),
            "a counter" => [Site(0, static row => row), Site(1, static row => row + 50), Site(2, static row => row + 100_000)],
            "a rated value" => [Site(0, static _ => 5), Site(1, static _ => 5), Site(2, static _ => 500)],
            "a rare event" => [Site(0, Spike(2)), Site(1, Spike(250)), Site(2, Spike(200)), Site(3, static _ => 0)],
            _ => [Site(0, Current, worn: 0), Site(1, Current, worn: 0), Site(2, static row => 100 * Current(row), worn: Rows)],
        };

        AssertPasses(SiteComparison.Of(s_pooled, sites));

        static Func<int, double> Spike(double height) => row => row == 7 ? height : 0;
    }

    [Theory]
    [InlineData("a signal around 0", "site-2: the values of 'amps' are about 1000 times larger")]
    [InlineData("an outlier", "site-2: the values of 'amps' are about 6100 times larger")]
    [InlineData("other shares of classes", "site-2: the values of 'amps' are about 1000 times larger")]
    [InlineData("stuck", "site-2: 'amps' is always 0,")]
    [InlineData("gaps", "site-2: 'amps' has a value in only 80 of 200 rows")]
    public void Unclear_differences_get_one_warning(string difference, string named)
    {
        DataReport[] sites = difference switch
        {
            "a signal around 0" => [Site(0, Swing), Site(1, Swing), Site(2, static row => 1000 * Swing(row))],
            "an outlier" => BesideUsual(static row => row == 7 ? 1e6 : Current(row)),
            "other shares of classes" => [Site(0, Current), Site(1, Current), Site(2, static row => 1000 * Current(row), worn: 0)],
            "stuck" => BesideUsual(static _ => 0),
            _ => BesideUsual(static row => row % 5 < 3 ? double.NaN : Current(row)),
        };

        var comparison = SiteComparison.Of(s_pooled, sites);

        Assert.Null(comparison.Refusal);
        Assert.StartsWith(named, Assert.Single(comparison.Doubts), StringComparison.Ordinal);

        static double Swing(int row) => (row % 4) - 1.5;
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(1000, false)]
    public void A_measured_label_that_is_larger_too_may_be_of_a_larger_machine(double labelFactor, bool isRefused)
    {
        var sites = BesideUsual(static row => 1000 * Current(row))
            .Select(
                (site, at) =>
                    site with
                    {
                        Classes = [],
                        Measured = [new() { Column = "power", Moments = SumsOf(row => (at == 2 ? labelFactor : 1) * Current(row)) }],
                    }
            );

        var comparison = SiteComparison.Of(s_pooled, [.. sites]);

        Assert.Equal(isRefused, comparison.Refusal is not null);
        Assert.Equal(isRefused ? 0 : 1, comparison.Doubts.Count(static doubt => doubt.Contains("'power'", StringComparison.Ordinal)));
    }

    private static void AssertPasses(SiteComparison comparison)
    {
        Assert.Null(comparison.Refusal);
        Assert.Empty(comparison.Doubts);
    }

    // Its root mean square is 11.55.
    private static double Current(int row) => 10 + (row % 4);

    private static DataReport[] BesideUsual(Func<int, double> value) => [Site(0, Current), Site(1, Current), Site(2, value)];

    private static DataReport Site(int number, Func<int, double> value, int worn = Rows / 2) =>
        new()
        {
            Source = $"site-{number}",
            Rows = Rows,
            Classes = [new("ok", Rows - worn), new("worn", worn)],
            Columns = [new() { Column = "amps", Moments = [SumsOf(value)] }],
        };

    private static ExactMoments SumsOf(Func<int, double> value)
    {
        var counter = new MomentsCounter();
        for (var row = 0; row < Rows; row++)
        {
            counter.Add(value(row));
        }

        return counter.ToMoments();
    }
}
