using System.Text;
using FlameEdge.Agent.Serving;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class BufferedStateStoreTests : IAsyncDisposable
{
    private const string History = "live_history";
    private readonly TestClock _time = new();
    private readonly TestLog _log = new();
    private readonly FullDiskStore _disk = new();
    private readonly BufferedStateStore _state;

    public BufferedStateStoreTests() => _state = new(_disk, _time, _log.CreateLogger("state"), maxBytes: 100_000);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _state.DisposeAsync();
        await _disk.DisposeAsync();
        _log.Dispose();
    }

    [Fact]
    public async Task Its_users_notice_no_failing_disk_and_the_disk_ends_with_the_same_documents()
    {
        var random = new Random(70);
        await using var expected = new MemoryStateStore();
        for (var step = 0; step < 500; step++)
        {
            _disk.RefusesCommits ^= random.Next(10) == 0;
            StateChange[] changes = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => ChangeOf(step))];
            await expected.CommitAsync(changes, Stop);
            await _state.CommitAsync(changes, Stop);
            await (random.Next(5) == 0 ? _state.FlushAsync(Stop) : Task.CompletedTask);

            Assert.Equal(await TextOfAsync(expected), await TextOfAsync(_state));
            Assert.Equal(await expected.ReadAsync("rows", "3", Stop), await _state.ReadAsync("rows", "3", Stop));
        }

        _disk.RefusesCommits = false;
        await _state.FlushAsync(Stop);
        Assert.Equal(await TextOfAsync(expected), await TextOfAsync(_disk));

        StateChange ChangeOf(int step) =>
            Row(random.Next(2) == 0 ? "rows" : History, random.Next(10), step) is var row && random.Next(4) > 0
                ? row
                : row with
                {
                    Document = null,
                };
    }

    [Fact]
    public async Task The_oldest_history_makes_room_and_then_a_commit_fails()
    {
        _disk.RefusesCommits = true;
        await _state.CommitAsync([Row("rows", 0, 10)], Stop);
        for (var part = 0; part < 1000; part++)
        {
            await _state.CommitAsync([Row(History, part, 1000)], Stop);
        }

        Assert.InRange((await _state.ListAsync(History, Stop)).Count, 50, 100);
        Assert.NotNull(await _state.ReadAsync(History, "999", Stop));
        Assert.Single(_log.Warnings);
        await Assert.ThrowsAsync<StateException>(async () => await _state.CommitAsync([Row("rows", 1, 10), Row("rows", 2, 100_000)], Stop));
        Assert.Equal("0", Assert.Single(await _state.ListAsync("rows", Stop)).Key);
    }

    [Fact]
    public async Task A_durable_commit_needs_the_disk_and_follows_the_changes_that_wait()
    {
        _disk.RefusesCommits = true;
        await _state.CommitAsync([Row("rows", 0, 1), Row("rows", 1, 1)], Stop);
        await Assert.ThrowsAsync<StateException>(async () => await _state.Durable.CommitAsync([Row("rows", 2, 2)], Stop));
        Assert.True(_state.IsWaiting("rows"));

        _disk.RefusesCommits = false;
        await _state.Durable.CommitAsync([Row("rows", 0, 2)], Stop);

        Assert.Equal("0=2 1=1", await TextOfAsync(_disk));
        Assert.False(_state.IsWaiting("rows"));
    }

    [Fact]
    public async Task A_fault_lasts_until_the_state_is_written_and_nothing_has_failed_for_two_minutes()
    {
        Assert.Null(_state.Fault);
        _disk.RefusesCommits = true;
        await _state.CommitAsync([Row("rows", 0, 1)], Stop);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(FullDiskStore.Why, _state.Fault?.Message);

        await _state.FlushAsync(Stop);
        _disk.RefusesCommits = false;
        await _state.FlushAsync(Stop);
        Assert.NotNull(_state.Fault);

        _time.Advance(TimeSpan.FromMinutes(2));
        Assert.Null(_state.Fault);
        Assert.Single(_log.Errors);
    }

    private static StateChange Row(string collection, int key, int digits) =>
        new(collection, $"{key}", Encoding.UTF8.GetBytes(new string('1', digits)));

    private static async Task<string> TextOfAsync(IStateStore store) =>
        string.Join(
            ' ',
            (await store.ListAsync("rows", Stop))
                .Concat(await store.ListAsync(History, Stop))
                .Select(static row => $"{row.Key}={row.Value.Length}")
        );
}
