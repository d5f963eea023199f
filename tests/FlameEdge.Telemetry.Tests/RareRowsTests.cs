using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Healthy rows do not push the rows of faults out of a reservoir.</summary>
public sealed class RareRowsTests
{
    private readonly MemoryStateStore _state = new();

    [Theory]
    [InlineData(2000, 40, 40)]
    [InlineData(2000, 900, 200)]
    [InlineData(100, 900, 50)]
    public void A_fault_keeps_up_to_200_rows_within_the_capacity_whenever_it_comes(int capacity, int faults, int kept)
    {
        foreach (var start in new[] { 0, 20_000, 49_000 })
        {
            var reservoir = new TelemetryReservoir(new() { Capacity = capacity }, 3);
            for (var row = 0; row < 50_000; row++)
            {
                reservoir.Offer(new([row], row >= start && row < start + faults ? 1 : 0));
            }

            // A late fault also gets the rows of a uniform sample.
            Assert.InRange(reservoir.Counts[1], kept, kept + 1 + (faults * capacity / 49_000));
            Assert.Equal(capacity, reservoir.Count);
        }
    }

    [Fact]
    public async Task A_later_incident_gets_its_share_of_a_class_also_after_a_restart_and_in_a_smaller_reservoir()
    {
        await OfferAsync(2000, (1, 1000, 1), (0, 40_000, 0));
        var rows = await OfferAsync(2000, (1, 1000, 2), (0, 40_000, 0));
        Assert.InRange(rows.Count(static value => value == 2), 70, 130);

        var fewer = await OfferAsync(500);
        Assert.InRange(fewer.Count(static value => value > 0), 200, 210);
    }

    private async Task<float[]> OfferAsync(int capacity, params (int Label, int Count, float Value)[] stretches)
    {
        var settings = new TelemetrySettings
        {
            Name = "pumps",
            Fields = ["amps"],
            Features = ["mean"],
            Classes = ["ok", "worn"],
            Window = new() { Samples = 1 },
            Reservoir = new() { Capacity = capacity },
        };
        var store = new TelemetryStore(_state, settings);
        var reservoir = new TelemetryReservoir(settings.Reservoir, 2);
        await store.LoadAsync(reservoir, new(mostTopics: 1), CancellationToken.None);
        foreach (var row in stretches.SelectMany(static one => Enumerable.Repeat(new TelemetryRow([one.Value], one.Label), one.Count)))
        {
            if (reservoir.Offer(row) is var (place, kept))
            {
                store.Put(place, kept);
            }
        }

        await store.SaveAsync(reservoir, new(mostTopics: 1), CancellationToken.None);
        return [.. reservoir.Rows.Select(static row => row.Features[0])];
    }
}
