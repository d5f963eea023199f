using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Rows outlast changes of their dataset's settings.</summary>
public sealed class SetAsideRowsTests
{
    private static readonly Action<TelemetrySettings>[] s_changes =
    [
        static settings => settings.Classes = ["ok", "wron"],
        static settings => settings.Classes = ["worn", "ok", "leak"],
        static settings => settings.Fields = ["amps", "haet"],
        static settings => settings.Fields = ["heat"],
        static settings => settings.Window.Samples++,
        static settings => settings.Reservoir.Capacity = 10,
        static settings => settings.Reservoir.Capacity = 5000,
        static settings => settings.Reservoir.Balanced = true,
        static settings => settings.Reservoir.Seed++,
    ];

    private MemoryStateStore _state = new();
    private int _made;

    [Fact]
    public async Task After_any_two_changes_are_taken_back_each_row_is_there_once()
    {
        foreach (var (first, second) in s_changes.SelectMany(static _ => s_changes, static (one, other) => (one, other)))
        {
            _state = new();
            var rows = (await OpenAsync(null, offered: 40)).Rows;
            await OpenAsync(first, offered: 3);
            await OpenAsync(first + second, offered: 3);

            var back = (await OpenAsync(null)).Rows;

            Assert.Empty(rows.Except(back));
            Assert.Distinct(back);
            Assert.InRange(back.Count, 40, 46);
        }
    }

    [Fact]
    public async Task A_larger_reservoir_keeps_its_rows_and_fills_its_new_places_first()
    {
        var full = await OpenAsync(null, offered: 1000);

        var larger = await OpenAsync(static settings => settings.Reservoir.Capacity = 150, offered: 50);

        Assert.Equal((100, 150, 0), (full.Rows.Count, larger.Rows.Count, larger.Store.AsideCount));
        Assert.Empty(full.Rows.Except(larger.Rows));
    }

    [Fact]
    public async Task The_rows_of_a_dozen_earlier_settings_all_return()
    {
        List<List<string>> sets = [];
        for (var samples = 1; samples <= 12; samples++)
        {
            sets.Add((await OpenAsync(settings => settings.Window.Samples = samples, offered: 100)).Rows);
        }

        foreach (var (index, rows) in sets.Index())
        {
            Assert.Equal(rows, (await OpenAsync(settings => settings.Window.Samples = index + 1)).Rows);
        }
    }

    [Fact]
    public async Task After_many_changes_of_a_huge_dataset_two_typos_remove_only_the_oldest_sets_and_report_that()
    {
        List<string> rows = [];
        for (var samples = 2; samples <= 6; samples++)
        {
            rows = (await OpenAsync(Huge(samples), offered: samples < 6 ? 100 : 50)).Rows;
        }

        var typo = await OpenAsync(Huge(60), offered: 3);
        await OpenAsync(Huge(66), offered: 3);

        Assert.EndsWith(
            "100 rows were deleted, because more than 4 sets stay aside only within 10 MB",
            typo.Line,
            StringComparison.Ordinal
        );
        Assert.Equal(rows, (await OpenAsync(Huge(6))).Rows);

        // A hundred rows have 2.4 MB.
        static Action<TelemetrySettings> Huge(int samples) =>
            settings =>
            {
                settings.Fields = [.. Enumerable.Range(0, 6000).Select(static field => $"f{field}")];
                settings.Window.Samples = samples;
            };
    }

    [Fact]
    public async Task Discarding_leaves_the_rows_that_are_in_use_also_after_the_next_change()
    {
        await OpenAsync(null, offered: 40);
        var narrow = await OpenAsync(s_changes[3]);
        Assert.Equal(40, narrow.Store.AsideCount);

        await narrow.Store.DiscardAsync(new(new(), classCount: 2), new(mostTopics: 1), CancellationToken.None);

        Assert.Empty(await _state.ListAsync("telemetry_aside", CancellationToken.None));
        Assert.Equal(narrow.Rows, (await OpenAsync(s_changes[3] + s_changes[8])).Rows);
    }

    // A full reservoir replaces rows by design, so only the right settings offer more than fits.
    private async Task<(List<string> Rows, TelemetryStore Store, string? Line)> OpenAsync(
        Action<TelemetrySettings>? change,
        int offered = 0
    )
    {
        var settings = new TelemetrySettings
        {
            Name = "pumps",
            Fields = ["amps", "heat"],
            Features = ["mean"],
            Classes = ["ok", "worn"],
            Window = new() { Samples = 1 },
            Reservoir = new() { Capacity = 100 },
        };
        change?.Invoke(settings);
        var store = new TelemetryStore(_state, settings);
        var reservoir = new TelemetryReservoir(settings.Reservoir, settings.Classes.Count);
        var line = await store.LoadAsync(reservoir, new(mostTopics: 1), CancellationToken.None);
        for (var row = 0; row < offered && (change is null || reservoir.Count < settings.Reservoir.Capacity); row++)
        {
            if (reservoir.Offer(new([.. settings.Fields.Select(_ => (float)++_made)], row % 2)) is var (place, kept))
            {
                store.Put(place, kept);
            }
        }

        await store.SaveAsync(reservoir, new(mostTopics: 1), CancellationToken.None);
        return ([.. reservoir.Rows.Select(row => $"{string.Join(' ', row.Features)} {settings.Classes[row.Label]}")], store, line);
    }
}
