using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Testing.Simulation;

/// <summary>A controller and devices as they run, on a clock that goes on as soon as all have done what is due.</summary>
internal sealed class SimulatedFleet : IAsyncDisposable
{
    /// <summary>Shorter than the time after which an agent without figures counts as lost.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(20);

    private static readonly AgentId s_controller = new("controller");
    private readonly MemoryStateStore _state = new();
    private readonly CancellationTokenSource _watching = new();
    private readonly Dictionary<string, int> _beats = [];
    private readonly Task _watch;
    private CancellationTokenSource _stopping = new();
    private Task _controlling = Task.CompletedTask;
    private volatile JobStatus? _status;
    private int _sessions;

    public SimulatedFleet()
    {
        Board = new(Clock);
        Observer = new() { OnRound = round => Rounds.Add((Now, round)) };
        _watch = WatchAsync();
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
    public JobStatus? Status => _status;

    public void StartController()
    {
        _stopping = new();
        var options = new ControllerOptions { Session = $"s{_sessions++}" };
        _controlling = new Controller(Board, new SharedMemory(Hub), _state, options, Clock, NullLogger<Controller>.Instance).RunAsync(
            _stopping.Token
        );
    }

    public async Task StopControllerAsync()
    {
        await _stopping.CancelAsync();
        await _controlling.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
    }

    public Device Add(string name, Device? disk = null)
    {
        var device = new Device(name, this, disk);
        Devices.Add(device);
        device.SwitchOn();
        return device;
    }

    /// <summary>What a person does with a tool.</summary>
    public Task ConfigureAsync(string json) =>
        Board.PostAsync(BulletinTopic.OfFleet(s_controller, BulletinKind.Config), Encoding.UTF8.GetBytes(json), CancellationToken.None);

    public Task SubmitAsync(string job, string json) =>
        Board.PostAsync(
            BulletinTopic.OfJob(new JobId(job), new AgentId("desk"), BulletinKind.Desired),
            Encoding.UTF8.GetBytes(json),
            CancellationToken.None
        );

    /// <summary>Lets time pass, in steps of at most <see cref="Step"/>.</summary>
    public void Pass(TimeSpan time)
    {
        for (var left = time; left > TimeSpan.Zero; left -= Step)
        {
            foreach (var device in Devices)
            {
                _beats[device.Name] = device.Beats;
            }

            Clock.Advance(left < Step ? left : Step);

            // After a whole step each connected agent sends its figures.
            Clock.SettlePool(() => left < Step || !Devices.Exists(device => device.IsConnected && device.Beats == _beats[device.Name]));
        }
    }

    /// <summary>Agents whose notices stand at the broker.</summary>
    public async Task<IReadOnlyList<string>> RetainedAgentsAsync()
    {
        SortedSet<string> found = new(StringComparer.Ordinal);
        await using (new BackgroundLoop(ReadAsync))
        {
            Clock.Settle();
        }

        return [.. found];

        async Task ReadAsync(CancellationToken cancellationToken)
        {
            await foreach (var notice in Board.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Birth), cancellationToken))
            {
                if (!notice.Json.IsEmpty && FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth) is not null)
                {
                    found.Add($"{notice.Topic.Agent}");
                }
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var device in Devices.Where(device => device.IsOn))
        {
            await device.SwitchOffAsync();
        }

        await StopControllerAsync();
        await _watching.CancelAsync();
        await _watch;
        Devices.ForEach(device => device.Dispose());
        await _state.DisposeAsync();
    }

    private async Task WatchAsync()
    {
        try
        {
            await foreach (
                var notice in Board.WatchAsync(BulletinTopic.OfJob(new JobId("rooms"), s_controller, BulletinKind.State), _watching.Token)
            )
            {
                _status = FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus);
            }
        }
        catch (OperationCanceledException) when (_watching.IsCancellationRequested)
        {
            // Over.
        }
    }
}
