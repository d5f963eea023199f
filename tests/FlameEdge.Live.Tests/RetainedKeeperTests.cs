using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Running;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live;

/// <summary>An agent takes down its retained messages that no monitor knows, and no others.</summary>
public sealed class RetainedKeeperTests
{
    private readonly MemoryStateStore _state = new();
    private readonly FakeTimeProvider _time = new();
    private readonly List<LiveTopic> _cleared = [];
    private readonly List<string> _log = [];
    private readonly TestBoard _broker;

    public RetainedKeeperTests() => _broker = new() { Posted = (topic, text) => _cleared.AddRange(text is null ? [topic] : []) };

    [Fact]
    public async Task What_the_last_run_posted_goes_unless_this_run_posts_it_again()
    {
        var (board, keeper) = await StartAsync();
        board.DiscoveryPrefixes["ovens"] = "home/found";
        await PostAsync(board, "oven-1", LiveKind.State, LiveKind.Alarm, LiveKind.Discovery);
        await PostAsync(board, "oven-2", LiveKind.State, LiveKind.Alarm, LiveKind.Discovery);
        await PostAsync(board, "all", LiveKind.State, LiveKind.Alarm);
        await keeper.TidyAsync(isUrgent: false, CancellationToken.None);
        Assert.Empty(_cleared);

        (board, keeper) = await StartAsync();
        await PostAsync(board, "oven-2", LiveKind.State, LiveKind.Discovery);
        await keeper.TidyAsync(isUrgent: false, CancellationToken.None);

        Assert.Equal(
            [("", LiveKind.Devices), ("oven-2", LiveKind.State), ("oven-2", LiveKind.Discovery)],
            _broker.Retained.Keys.OrderBy(static key => key.Level, StringComparer.Ordinal).ThenBy(static key => key.Kind)
        );
        Assert.Equal("""{"datasets":{"ovens":["oven-2"]},"discovery":["home/found"]}""", _broker.Retained[("", LiveKind.Devices)]);
        Assert.Equal((LiveKind.Discovery, "home/found"), (_cleared[0].Kind, _cleared[0].DiscoveryPrefix));
        Assert.Contains("does not know: ovens/oven-1.", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"datasets":{"ovens":["oven-1","oven-9","a/b",null],"x":null}}""", true)]
    [InlineData("{", false)]
    [InlineData("null", false)]
    public async Task The_list_at_the_broker_names_devices_that_a_lost_state_does_not(string list, bool isRead)
    {
        var (board, keeper) = await StartAsync();
        await PostAsync(board, "oven-1", LiveKind.State, LiveKind.Alarm);

        keeper.Take([new(new(new("bakery"), "", "", LiveKind.Devices), Encoding.UTF8.GetBytes(list))]);
        await keeper.TidyAsync(isUrgent: false, CancellationToken.None);

        Assert.Equal(
            isRead ? ["oven-9"] : [],
            _cleared.Where(static topic => topic.Kind == LiveKind.Alarm).Select(static topic => topic.Device)
        );
    }

    [Fact]
    public async Task Many_devices_cost_few_lists_and_a_list_fits_its_message()
    {
        var (board, keeper) = await StartAsync();
        await PostAsync(board, "first", LiveKind.State);
        await keeper.TidyAsync(isUrgent: false, CancellationToken.None);
        for (var number = 0; number < 1999; number++)
        {
            await PostAsync(board, $"oven-{number:D30}", LiveKind.State);
            await keeper.TidyAsync(isUrgent: false, CancellationToken.None);
        }

        Assert.Equal("""{"datasets":{"ovens":["first"]}}""", _broker.Retained[("", LiveKind.Devices)]);
        _time.Advance(TimeSpan.FromSeconds(5));
        await keeper.TidyAsync(isUrgent: false, CancellationToken.None);

        // 2000 names of 38 bytes are too many, and three quarters fit.
        Assert.EndsWith("\"more\":500}", _broker.Retained[("", LiveKind.Devices)], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stop_while_leftovers_are_cleared_forgets_none_of_them()
    {
        var broker = new TestBoard { Posted = static (_, _) => throw new OperationCanceledException() };
        var (board, keeper) = await StartAsync(broker);
        board.Suspect([new(new("bakery"), "ovens", "oven-1", LiveKind.Alarm)]);

        await Assert.ThrowsAsync<OperationCanceledException>(() => keeper.TidyAsync(isUrgent: true, CancellationToken.None));

        Assert.True(board.HasLeftovers);
    }

    private static async Task PostAsync(TrackedBoard board, string level, params LiveKind[] kinds)
    {
        foreach (var kind in kinds)
        {
            await board.PostAsync(new(new("bakery"), "ovens", level, kind), "{}"u8.ToArray(), CancellationToken.None);
        }
    }

    private async Task<(TrackedBoard Board, RetainedKeeper Keeper)> StartAsync(TestBoard? broker = null)
    {
        var board = new TrackedBoard(broker ?? _broker, TimeProvider.System);
        var host = new MonitorHost
        {
            Agent = new("bakery"),
            Board = broker ?? _broker,
            State = _state,
            DataFolder = ".",
            Open = static (_, _, _, _) => throw new NotSupportedException(),
            IsListening = static () => true,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = _log.Add,
            Time = _time,
        };
        var keeper = new RetainedKeeper(host, board);
        await keeper.LoadAsync(CancellationToken.None);
        return (board, keeper);
    }
}
