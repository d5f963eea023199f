using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tests.Control.Jobs.Standby;

/// <summary>Controllers in memory on a virtual clock, with one agent that has all data and never reports.</summary>
internal sealed class ControllerPair : IAsyncDisposable
{
    private readonly MemoryHub _hub = new();
    private readonly Dictionary<string, (CancellationTokenSource Stopping, Task Running)> _runs = [];
    private int _sessions;

    public ControllerPair() => Board = new(Clock, isRecording: true);

    public VirtualClock Clock { get; } = new();

    public MemoryBulletin Board { get; }

    public TestLog Log { get; } = new();

    public Dictionary<string, MemoryStateStore> States { get; } = [];

    /// <summary>Starts a controller with the state that it had, and waits for a line of the log.</summary>
    public Task<Controller> StartAsync(string name, bool isStandby, string until) =>
        StartAsync(new() { Name = name, IsStandby = isStandby }, Board, until);

    /// <inheritdoc cref="StartAsync(string, bool, string)"/>
    public async Task<Controller> StartAsync(ControllerOptions options, IBulletin board, string until)
    {
        var name = options.Name;
        options.Session = $"s{_sessions++}";
        States.TryAdd(name, new());
        var controller = new Controller(
            board,
            new MemoryChannelBackend(_hub),
            States[name],
            options,
            Clock,
            Log.CreateLogger<Controller>()
        );
        var stopping = new CancellationTokenSource();
        var before = Log.Lines.Count();
        _runs[name] = (stopping, controller.RunAsync(stopping.Token));
        await UntilAsync(() => Log.Lines.Skip(before).Any(line => line.Contains(until, StringComparison.Ordinal)));
        return controller;
    }

    /// <summary>Starts the active controller <c>a</c>, and its standby <c>b</c> with a copy.</summary>
    public async Task<Controller> StartBothAsync()
    {
        Board.Alive(new("gw"), new AliveNote("s", 1, AliveNote.Online));
        var birth = FleetJson.Write(ScriptedFleet.Birth("gw", "d-0", "d-1"), FleetJson.Default.AgentBirth);
        await Board.PostAsync(BulletinTopic.OfFleet(new("gw"), BulletinKind.Birth), birth, CancellationToken.None);
        await StartAsync("a", isStandby: false, "is in charge");
        return await StartAsync("b", isStandby: true, "has a copy of 'a'");
    }

    public async Task StopAsync(string name)
    {
        if (_runs.Remove(name, out var run))
        {
            await run.Stopping.CancelAsync();
            await Clock.PassUntilAsync(() => run.Running.IsCompleted, Log.ToString);
            run.Stopping.Dispose();
        }
    }

    /// <summary>Submits the job <c>demo</c>, and returns the answer of the active controller.</summary>
    public async Task<JobStatus> SubmitAsync(string active = "a")
    {
        var wish = Encoding.UTF8.GetBytes($$"""{"state":"running","request":"r1","text":{{ScriptedFleet.Job()}}}""");
        await Board.PostAsync(BulletinTopic.OfJob(new("demo"), new("operator"), BulletinKind.Desired), wish, CancellationToken.None);
        await UntilAsync(() => StatusOf(active) is not null);
        return Board.Posted.Where(notice => notice.Topic == TopicOf(active)).Select(Read).First()!;
    }

    /// <summary>What a controller shows of the job <c>demo</c>; null for nothing.</summary>
    public JobStatus? StatusOf(string controller) =>
        Board.Posted.LastOrDefault(notice => notice.Topic == TopicOf(controller)) is { } last ? Read(last) : null;

    public Task UntilAsync(Func<bool> holds) => Clock.PassUntilAsync(holds, Log.ToString);

    public async Task<int> JobsOfAsync(string name) => (await States[name].ListAsync(ControllerCore.Jobs, CancellationToken.None)).Count;

    public async ValueTask DisposeAsync()
    {
        foreach (var name in _runs.Keys.ToList())
        {
            await StopAsync(name);
        }

        Log.Dispose();
    }

    private static BulletinTopic TopicOf(string controller) => BulletinTopic.OfJob(new JobId("demo"), new(controller), BulletinKind.State);

    private static JobStatus? Read(Bulletin notice) => FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus);
}
