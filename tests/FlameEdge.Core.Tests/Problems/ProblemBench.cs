using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Live.Notifying;
using FlameEdge.Problems;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tests.Problems;

/// <summary>Controllers with webhooks, and agents that are only their messages. No webhook has an address, so all messages wait.</summary>
internal sealed class ProblemBench : IAsyncDisposable
{
    private readonly MemoryHub _hub = new();
    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, MemoryStateStore> _states = [];
    private readonly Dictionary<string, Run> _runs = [];
    private readonly Dictionary<string, int> _connections = [];
    private readonly HashSet<string> _online = [];
    private int _sessions;

    public ProblemBench() => Board = new(Clock, isRecording: true);

    public VirtualClock Clock { get; } = new();

    public MemoryBulletin Board { get; }

    public TestLog Log { get; } = new();

    /// <summary>All lists that were published, in order.</summary>
    public List<ProblemList> Lists =>
        [
            .. Board
                .Posted.Where(static notice => notice.Topic == ProblemList.Topic)
                .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.ProblemList))
                .OfType<ProblemList>(),
        ];

    /// <summary>The kind and the subject of each problem of the last list.</summary>
    public IEnumerable<string> Listed => Lists[^1].Problems.Select(static problem => $"{problem.Kind} {problem.Subject}");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Starts a controller with the state that it had, and waits for a line of the log.</summary>
    public async Task StartAsync(string name = "controller", bool isStandby = false, string until = "is in charge")
    {
        await StopAsync(name);
        _states.TryAdd(name, new());
        var options = new ControllerOptions
        {
            Name = name,
            IsStandby = isStandby,
            Session = $"s{_sessions++}",
        };
        var state = _states[name];
        var controller = new Controller(Board, new MemoryChannelBackend(_hub), state, options, Clock, Log.CreateLogger<Controller>());
        var notifier = await Notifier.StartAsync(name, [new(_folder["missing"], null)], state, Log.CreateLogger("notify"), Clock, Token);
        var watch = new ProblemWatch(controller, notifier, static () => true, Clock);
        var stopping = new CancellationTokenSource();
        var before = Log.Lines.Count();
        _runs[name] = new(
            controller,
            notifier,
            stopping,
            Task.WhenAll(controller.RunAsync(stopping.Token), watch.RunAsync(stopping.Token))
        );
        await Clock.PassUntilAsync(() => Log.Lines.Skip(before).Any(line => line.Contains(until, StringComparison.Ordinal)), Log.ToString);
    }

    public async Task StopAsync(string name = "controller")
    {
        if (_runs.Remove(name, out var run))
        {
            await run.Stopping.CancelAsync();
            await Clock.PassUntilAsync(() => run.Running.IsCompleted, Log.ToString);
            await run.Notifier.DisposeAsync();
            run.Stopping.Dispose();
        }
    }

    public async Task UpAsync(string agent)
    {
        _online.Add(agent);
        _connections[agent] = _connections.GetValueOrDefault(agent) + 1;
        Board.Alive(new(agent), new AliveNote("s", _connections[agent], AliveNote.Online));
        var birth = FleetJson.Write(ScriptedFleet.Birth(agent), FleetJson.Default.AgentBirth);
        await Board.PostAsync(BulletinTopic.OfFleet(new(agent), BulletinKind.Birth), birth, Token);
        await PostAsync(agent, BulletinKind.State, $$"""{"agent":"{{agent}}","incarnation":1,"state":"ready"}""");
    }

    public void Lose(string agent)
    {
        _online.Remove(agent);
        Board.Alive(new(agent), new AliveNote("s", _connections[agent], AliveNote.Lost));
    }

    /// <summary>The agent ends as it does when the service manager stops it.</summary>
    public async Task ShutDownAsync(string agent)
    {
        await PostAsync(agent, BulletinKind.State, $$"""{"agent":"{{agent}}","incarnation":1,"state":"disconnected"}""");
        Lose(agent);
    }

    public Task PostAsync(string name, BulletinKind kind, string json) =>
        Board.PostAsync(BulletinTopic.OfFleet(new(name), kind), Encoding.UTF8.GetBytes(json), Token);

    public Task AskAsync(string job, string json) =>
        Board.PostAsync(BulletinTopic.OfJob(new(job), new("desk"), BulletinKind.Desired), Encoding.UTF8.GetBytes(json), Token);

    /// <summary>Changes what a controller knows.</summary>
    public async Task ChangeAsync(Action<ControllerCore, Moment> change, string name = "controller")
    {
        var asked = _runs[name].Controller.AskAsync(Change, Token);
        await Clock.PassUntilAsync(() => asked.IsCompleted, Log.ToString);
        await asked;

        bool Change(ControllerCore core, Moment now)
        {
            change(core, now);
            return true;
        }
    }

    /// <summary>Lets time pass, while the agents that are online send their metrics.</summary>
    public async Task PassAsync(int seconds)
    {
        for (var passed = 0; passed < seconds; passed += 5)
        {
            foreach (var agent in passed % 10 == 0 ? _online : [])
            {
                await PostAsync(agent, BulletinKind.Metrics, "{}");
            }

            Clock.Settle();
            Clock.Advance(TimeSpan.FromSeconds(5));
            Clock.Settle();
        }
    }

    /// <summary>The messages that wait for a controller's webhook.</summary>
    public async Task<List<Notification>> MessagesAsync(string name = "controller") =>
        [
            .. (await _states[name].ListAsync("notify_queues", Token)).SelectMany(static queue =>
                JsonSerializer.Deserialize(queue.Value, NotifyJson.Default.StoredQueue)?.Messages ?? []
            ),
        ];

    /// <summary>The first lines of these messages.</summary>
    public async Task<List<string>> ToldAsync(string name = "controller") =>
        (await MessagesAsync(name)).ConvertAll(NotificationText.HeadOf);

    public async ValueTask DisposeAsync()
    {
        foreach (var name in _runs.Keys.ToList())
        {
            await StopAsync(name);
        }

        Log.Dispose();
        _folder.Dispose();
    }

    private sealed record Run(Controller Controller, Notifier Notifier, CancellationTokenSource Stopping, Task Running);
}
