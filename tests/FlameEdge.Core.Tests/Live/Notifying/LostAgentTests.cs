using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Live.Notifying;
using FlameEdge.Problems;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What a controller reports of its agents. The webhook has no address, so all messages stay stored.</summary>
public sealed class LostAgentTests : IAsyncDisposable
{
    private const string Lost = "gw-1: the agent has been lost for 5 min";
    private static readonly AgentId s_agent = new("gw-1");
    private readonly NotifyBench _bench = new();
    private readonly MemoryBulletin _board = new(isRecording: true);
    private TaskGroup? _running;
    private Controller? _controller;
    private bool _isConnected = true;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private Controller Controller => _controller ?? throw new InvalidOperationException("it is not started");

    public async ValueTask DisposeAsync()
    {
        await (_running?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _bench.DisposeAsync();
        Assert.Empty(_bench.Log.Errors);
    }

    [Fact]
    public async Task An_agent_is_reported_after_five_minutes_once_also_over_a_restart_and_so_is_its_return()
    {
        await LoseAsync();
        Assert.Equal((0, 1), (await PassAsync(4.9), await PassAsync(0.1)));

        await StartAsync();
        await SeenAsync(static agent => agent is { IsUp: false, Birth: not null });
        Assert.Equal((1, 1), (await PassAsync(1), await PassAsync(20)));
        await SignAsync(2, AliveNote.Online);
        await PassAsync(0);

        Assert.Equal([Lost, "gw-1: the agent is back"], (await _bench.StoredAsync()).Select(NotificationText.HeadOf));
    }

    [Fact]
    public async Task An_agent_that_is_back_in_time_is_not_reported()
    {
        await LoseAsync();
        await PassAsync(4);

        await SignAsync(2, AliveNote.Online);

        Assert.Equal(0, await PassAsync(2));
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData("it has ended with an error", 1)]
    public async Task An_agent_that_was_stopped_is_not_lost_but_one_that_has_failed_is(string? reason, int messages)
    {
        await LoseAsync();
        var state = new AgentState
        {
            Agent = s_agent.Value,
            Incarnation = 1,
            State = AgentCondition.Disconnected,
            Reason = reason,
        };
        var json = FleetJson.Write(state, FleetJson.Default.AgentState);

        await _board.PostAsync(BulletinTopic.OfFleet(s_agent, BulletinKind.State), json, Token);
        await SeenAsync(static agent => agent.State is not null);

        Assert.Equal(messages, await PassAsync(60));
    }

    [Fact]
    public async Task A_controller_without_its_broker_reports_no_agent()
    {
        await LoseAsync();

        _isConnected = false;

        Assert.Equal(0, await PassAsync(60));
    }

    [Fact]
    public async Task Retiring_a_lost_agent_ends_its_alarm()
    {
        await LoseAsync();
        await PassAsync(5);

        await Controller.AskAsync(static (core, now) => core.Retired.Add(s_agent.Value, now.Own), Token);
        await PassAsync(0);
        await PassAsync(20);

        Assert.Equal([Lost, "gw-1: the agent is retired"], (await _bench.StoredAsync()).Select(NotificationText.HeadOf));
    }

    private async Task StartAsync()
    {
        await (_running?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _bench.StartAsync("missing");
        var options = new ControllerOptions { Settling = TimeSpan.Zero };
        _controller = new(_board, new MemoryChannelBackend(new()), _bench.State, options, _bench.Time, NullLogger<Controller>.Instance);
        _running = new(FailureLog.Of(_bench.Log.CreateLogger("controller"), "The controller"));
        _running.Add(_controller.RunAsync);
    }

    private async Task LoseAsync()
    {
        await StartAsync();
        var birth = FleetJson.Write(ScriptedFleet.Birth(s_agent.Value, []), FleetJson.Default.AgentBirth);
        await _board.PostAsync(BulletinTopic.OfFleet(s_agent, BulletinKind.Birth), birth, Token);
        await SeenAsync(static agent => agent.Birth is not null);
        await SignAsync(1, AliveNote.Online);
        await SignAsync(1, AliveNote.Lost);
    }

    private Task SignAsync(int connection, string state)
    {
        var note = new AliveNote("s", connection, state);
        _board.Alive(s_agent, note);
        return SeenAsync(agent => agent.Alive == note);
    }

    private Task SeenAsync(Func<SeenAgent, bool> fits) =>
        Eventually.HoldsAsync(() => Controller.AskAsync((core, _) => core.Fleet.Find(s_agent.Value) is { } agent && fits(agent), Token));

    // Gives the number of messages so far.
    private async Task<int> PassAsync(double minutes)
    {
        _bench.Time.Advance(TimeSpan.FromSeconds(Math.Round(minutes * 60)));
        var reviews = await Controller.AskAsync(static (core, _) => core.Reviews, Token);
        await Eventually.HoldsAsync(() => Controller.AskAsync((core, _) => core.Reviews > reviews, Token));
        await new ProblemWatch(Controller, _bench.Notifier, () => _isConnected, _bench.Time).CheckAsync(Token);
        return _bench.Notifier.Statuses()[0].Waiting;
    }
}
