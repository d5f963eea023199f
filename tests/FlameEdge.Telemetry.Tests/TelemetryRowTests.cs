using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Telemetry;

public sealed class TelemetryRowTests
{
    private static TelemetrySettings Json(params string[] fields) =>
        new()
        {
            Fields = [.. fields],
            TimeField = "t",
            RateHz = 4,
            Window = new() { Samples = 4, Step = 2 },
        };

    [Fact]
    public void Windows_overlap_by_their_step_and_a_gap_starts_afresh()
    {
        var buffer = new WindowBuffer(Json("x"), 1);

        Assert.Empty(
            buffer.Add(
                new(
                    0,
                    [
                        [1, 2, 3],
                    ]
                )
            )
        );
        Assert.Equal(
            [
                [
                    [1, 2, 3, 4],
                ],
                [
                    [3, 4, 5, 6],
                ],
            ],
            buffer.Add(
                new(
                    0.75,
                    [
                        [4, 5, 6],
                    ]
                )
            )
        );
        Assert.Empty(
            buffer.Add(
                new(
                    9,
                    [
                        [7, 8],
                    ]
                )
            )
        );
        Assert.Equal(1, buffer.GapCount);
        Assert.Equal(
            [
                [
                    [7, 8, 9, 10],
                ],
            ],
            buffer.Add(
                new(
                    9.5,
                    [
                        [9, 10],
                    ]
                )
            )
        );
    }

    [Fact]
    public void Features_are_those_of_the_textbook()
    {
        var settings = new TelemetrySettings
        {
            Fields = ["x"],
            Features = [.. WindowSpec.Statistics],
            RateHz = 64,
            Bands = [0.5, 6, 10, 32],
            Window = new() { Samples = 64 },
        };
        double[] sine = [.. Enumerable.Range(0, 64).Select(i => 5 + (2 * Math.Sin(2 * Math.PI * 8 * i / 64)))];

        var row = WindowFeatures.Of(settings, [sine]);

        Assert.Equal(WindowFeatures.CountOf(settings), row.Length);
        Assert.Equal(WindowFeatures.NamesOf(settings).Count(), row.Length);
        double[] expected = [5, Math.Sqrt(2), 3, 7, Math.Sqrt(27), 4, 1.5];
        Assert.All(expected.Zip(row), pair => Assert.Equal(pair.First, pair.Second, 1e-4));

        // All of the sine's power, |X|²/n² = (amplitude / 2)², is in the band around 8 Hz.
        Assert.Equal(Math.Log10(1), row[8], 1e-4);
        Assert.True(row[7] < -6 && row[9] < -6);
    }

    [Fact]
    public void A_dead_sensor_makes_finite_features() =>
        Assert.All(
            WindowFeatures.Of(
                new()
                {
                    Fields = ["x"],
                    Features = [.. WindowSpec.Statistics],
                    RateHz = 8,
                    Bands = [0, 4],
                    Window = new() { Samples = 8 },
                },
                [new double[8]]
            ),
            value => Assert.True(float.IsFinite(value))
        );

    [Fact]
    public void Features_are_those_of_the_values_that_are_there()
    {
        var settings = new TelemetrySettings
        {
            Fields = ["x", "y"],
            Features = [.. WindowSpec.Statistics],
            RateHz = 8,
            Bands = [0, 1, 4],
            Window = new() { Samples = 8 },
        };

        var gaps = WindowFeatures.Of(
            settings,
            [
                [1, double.NaN, 3, 5, double.NaN, 7, 9, 11],
                [.. Enumerable.Repeat(double.NaN, 8)],
            ]
        );

        // Of 1, 3, 5, 7, 9 and 11, by hand; the spectrum has the mean, 6, in the gaps.
        double[] expected = [6, Math.Sqrt(70 / 6.0), 1, 11, Math.Sqrt(286 / 6.0), 10];
        Assert.All(expected.Zip(gaps), pair => Assert.Equal(pair.First, pair.Second, 1e-5));
        Assert.Equal(
            WindowFeatures.Of(
                settings,
                [
                    [1, 6, 3, 5, 6, 7, 9, 11],
                    new double[8],
                ]
            )[7..9],
            gaps[7..9]
        );
        Assert.All(gaps[9..], value => Assert.True(float.IsNaN(value)));
    }

    [Theory]
    [InlineData(200, 20)]
    [InlineData(2, 1)]
    public void A_reservoir_keeps_each_row_with_the_same_chance(int rows, int capacity)
    {
        const int Trials = 2000;
        var kept = new int[rows];
        for (var trial = 0UL; trial < Trials; trial++)
        {
            var reservoir = new TelemetryReservoir(new() { Capacity = capacity, Seed = trial }, 2);
            for (var row = 0; row < rows; row++)
            {
                reservoir.Offer(new([row], 0));
            }

            Assert.Equal(capacity, reservoir.Count);
            foreach (var row in reservoir.Rows)
            {
                kept[(int)row.Features[0]]++;
            }
        }

        // The count is binomial; six deviations are never by chance.
        var chance = (double)capacity / rows;
        var deviation = Math.Sqrt(Trials * chance * (1 - chance));
        Assert.All(kept, count => Assert.Equal(Trials * chance, count, 6 * deviation));
    }

    [Fact]
    public void A_balanced_reservoir_keeps_the_rare_class()
    {
        var reservoir = new TelemetryReservoir(
            new()
            {
                Capacity = 10,
                Balanced = true,
                Seed = 1,
            },
            2
        );
        for (var row = 0; row < 1000; row++)
        {
            reservoir.Offer(new([row], row % 200 == 0 ? 1 : 0));
        }

        Assert.Equal((5, 5), (reservoir.Rows.Count(row => row.Label == 0), reservoir.Rows.Count(row => row.Label == 1)));
    }
}
