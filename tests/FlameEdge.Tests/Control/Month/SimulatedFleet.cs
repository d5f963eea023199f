using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Control.Month;

/// <summary>A controller and devices as they run, on a clock that goes on as soon as all have done what is due.</summary>
internal sealed class SimulatedFleet : IAsyncDisposable
{
    /// <summary>Shorter than the time after which an agent without figures counts as lost.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(20);

    private static readonly AgentId Controller = new("controller");
    private readonly MemoryStateStore state = new();
    private readonly CancellationTokenSource watching = new();
    private readonly Dictionary<string, int> beats = [];
    private readonly Task watch;
    private CancellationTokenSource stopping = new();
    private Task controlling = Task.CompletedTask;
    private volatile JobStatus? status;
    private int sessions;

    public SimulatedFleet()
    {
        Board = new(Clock);
        Observer = new() { OnRound = round => Rounds.Add((Now, round)) };
        watch = WatchAsync();
    }

    public VirtualClock Clock { get; } = new(new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero));

    public MemoryBulletin Board { get; }

    public MemoryHub Hub { get; } = new();

    public RecordingObserver Observer { get; }

    public List<Device> Devices { get; } = [];

    /// <summary>Rounds that ended, with their times.</summary>
    public List<(TimeSpan At, RoundResult Round)> Rounds { get; } = [];

    /// <summary>Time since the month began.</summary>
    public TimeSpan Now => Clock.Elapsed;

    /// <summary>How the controller last said the job stands.</summary>
    public JobStatus? Status => status;

    public void StartController()
    {
        stopping = new();
        var options = new ControllerOptions { Session = $"s{sessions++}" };
        controlling = new Controller(Board, new SharedMemory(Hub), state, options, Clock, NullLogger<Controller>.Instance).RunAsync(stopping.Token);
    }

    public async Task StopControllerAsync()
    {
        await stopping.CancelAsync();
        await controlling.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
    }

    public Device Add(string name, Device? disk = null)
    {
        var device = new Device(name, this, disk);
        Devices.Add(device);
        device.SwitchOn();
        return device;
    }

    /// <summary>What a person does with a tool.</summary>
    public Task ConfigureAsync(string json) => Board.PostAsync(BulletinTopic.OfFleet(Controller, BulletinKind.Config), Encoding.UTF8.GetBytes(json), CancellationToken.None);

    public Task SubmitAsync(string job, string json) => Board.PostAsync(BulletinTopic.OfJob(new JobId(job), new AgentId("desk"), BulletinKind.Desired), Encoding.UTF8.GetBytes(json), CancellationToken.None);

    /// <summary>Lets time pass, in steps of at most <see cref="Step"/>.</summary>
    public void Pass(TimeSpan time)
    {
        for (var left = time; left > TimeSpan.Zero; left -= Step)
        {
            foreach (var device in Devices)
            {
                beats[device.Name] = device.Beats;
            }

            Clock.Advance(left < Step ? left : Step);

            // After a whole step each connected agent sends its figures.
            Clock.SettlePool(() => left < Step || !Devices.Exists(device => device.IsConnected && device.Beats == beats[device.Name]));
        }
    }

    /// <summary>Agents whose notices stand at the broker.</summary>
    public async Task<IReadOnlyList<string>> RetainedAgentsAsync()
    {
        SortedSet<string> found = new(StringComparer.Ordinal);
        using var enough = new CancellationTokenSource(TimeSpan.FromSeconds(1), TimeProvider.System);
        try
        {
            await foreach (var notice in Board.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Birth), enough.Token))
            {
                _ = notice.Json.IsEmpty || FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth) is null ? false : found.Add(notice.Topic.Agent!.Value.Value); // not null: somebody has posted it
            }
        }
        catch (OperationCanceledException) when (enough.IsCancellationRequested)
        {
            // That was all.
        }

        return [.. found];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var device in Devices.Where(device => device.IsOn))
        {
            await device.SwitchOffAsync();
        }

        await StopControllerAsync();
        await watching.CancelAsync();
        await watch;
        Devices.ForEach(device => device.Dispose());
        await state.DisposeAsync();
    }

    private async Task WatchAsync()
    {
        try
        {
            await foreach (var notice in Board.WatchAsync(BulletinTopic.OfJob(new JobId("rooms"), Controller, BulletinKind.State), watching.Token))
            {
                status = FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus);
            }
        }
        catch (OperationCanceledException) when (watching.IsCancellationRequested)
        {
            // Over.
        }
    }
}
