using FlameEdge.Live.History;
using FlameEdge.State;

namespace FlameEdge.Tests.Live.History;

/// <summary>What a device's history takes on disk, however irregularly the device and the agent work.</summary>
public sealed class LiveHistoryTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private readonly MemoryStateStore _state = new();

    [Fact]
    public async Task A_device_that_comes_and_goes_leaves_seven_days_on_disk()
    {
        var history = new LiveHistory(_state, "presses", ["x mean"]);
        var random = new Random(1);
        var now = s_start;
        var times = new List<DateTimeOffset>();
        while (now < s_start.AddDays(60))
        {
            now += TimeSpan.FromMinutes(random.Next(1, 60));
            times.Add(now);
            await history.AddAsync([("press-1", new(now, [1], false))], CancellationToken.None);
        }

        Assert.InRange(await PartsAsync(), 1, 7 * 24 * 6);
        var kept = await history.ReadAsync("press-1", now.AddDays(-6.9), now, CancellationToken.None);
        Assert.Equal(times.Where(time => time >= now.AddDays(-6.9)), kept.Select(static row => row.Time));
    }

    [Fact]
    public async Task A_pause_leaves_no_more_than_64_MB()
    {
        // Ten parts of ten such rows are 64 MB.
        string[] values = [.. Enumerable.Range(0, 160_000).Select(static value => $"{value}")];
        var history = new LiveHistory(_state, "presses", values);
        foreach (var part in Enumerable.Range(0, 12).Concat(Enumerable.Range(16, 10)))
        {
            await history.AddAsync(
                [("press-1", new(s_start.AddMinutes(10 * part), new float[values.Length], false))],
                CancellationToken.None
            );
        }

        Assert.InRange(await PartsAsync(), 1, 10);
    }

    [Fact]
    public async Task Windows_leave_the_disk_when_hourly_figures_take_their_space()
    {
        // A part of such rows takes 0.8 MB, and a day of hourly figures 2.56 MB.
        string[] values = [.. Enumerable.Range(0, 20_000).Select(static value => $"{value}")];
        var history = new LiveHistory(_state, "presses", values);
        for (var part = 0; part < 90; part++)
        {
            await AddAsync(part);
        }

        Assert.Equal(83, await PartsAsync());

        history.Space.DaysStored = 8;
        await AddAsync(90);

        Assert.Equal(58, await PartsAsync());

        Task AddAsync(int part) =>
            history.AddAsync([("press-1", new(s_start.AddMinutes(10 * part), new float[values.Length], false))], CancellationToken.None);
    }

    [Theory]
    [InlineData(1970)]
    [InlineData(2025)]
    public async Task A_start_with_a_clock_that_is_not_set_costs_a_full_history_at_most_two_parts(int year)
    {
        // Ten parts of such rows fit.
        string[] values = [.. Enumerable.Range(0, 160_000).Select(static value => $"{value}")];
        var history = new LiveHistory(_state, "presses", values);
        for (var part = 0; part < 10; part++)
        {
            await AddAsync(s_start.AddMinutes(10 * part));
        }

        history = new(_state, "presses", values);
        await AddAsync(new(year, 1, 1, 0, 0, 0, TimeSpan.Zero));

        var kept = await new LiveHistory(_state, "presses", values).ReadAsync(
            "press-1",
            s_start,
            s_start.AddMinutes(90),
            CancellationToken.None
        );
        Assert.InRange(kept.Count, 8, 10);

        Task AddAsync(DateTimeOffset time) =>
            history.AddAsync([("press-1", new(time, new float[values.Length], false))], CancellationToken.None);
    }

    [Fact]
    public async Task A_device_that_is_forgotten_after_a_month_of_silence_leaves_nothing()
    {
        var played = new PlayedRun(state: _state);
        await played.PlayAsync(TimeSpan.FromHours(1), TimeSpan.FromMinutes(1), ("press-1", static () => [1, 0]));
        Assert.InRange(await PartsAsync(), 6, 7);

        await played.PlayAsync(TimeSpan.FromDays(31), TimeSpan.FromDays(1));

        Assert.Equal(0, await PartsAsync());
    }

    private async Task<int> PartsAsync() => (await _state.ListAsync("live_history", CancellationToken.None)).Count;
}
