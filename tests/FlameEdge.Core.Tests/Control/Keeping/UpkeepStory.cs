using System.Text.Json;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>An operator replaces gateways, restores backups and takes models back. The fleet must report the truth.</summary>
internal sealed class UpkeepStory(SimulatedFleet fleet, FleetFaults faults, DrawnJob job)
{
    private const int Events = 12;

    // A monitor looks for models every 10 s.
    private static readonly TimeSpan s_monitorTime = TimeSpan.FromSeconds(24);

    private readonly FleetRecord _record = new(fleet);
    private readonly Dictionary<string, string> _replaced = [];
    private readonly List<string> _drained = [];
    private readonly List<(SimulatedStore State, HashSet<string?> WithoutVote, JobStatus? Status)> _backups = [];
    private int _runs;

    private Device? Away => _record.Lost.Union(_record.Excused).FirstOrDefault();

    public static async Task PlayAsync(int seed)
    {
        await using var fleet = new SimulatedFleet { HasMonitors = true };
        var faults = new FleetFaults(fleet, seed);
        var job = new DrawnJob(DrawnJob.Topologies[seed % DrawnJob.Topologies.Count], 2) { HasCanary = faults.Next(4) > 0 };
        if (await Record.ExceptionAsync(new UpkeepStory(fleet, faults, job).RunAsync) is { } error)
        {
            Assert.Fail($"Seed {seed}, {job}: {error.Message}\n{string.Join('\n', faults.Events)}\n{error.StackTrace}");
        }
    }

    private static Func<Task> Do(Action action) =>
        () =>
        {
            action();
            return Task.CompletedTask;
        };

    private async Task RunAsync()
    {
        fleet.RoundTime = fleet.Tick;
        await fleet.StartAsync(devices: 4);
        Learn();
        Learn();
        for (var count = 0; count < Events; count++)
        {
            var device = Away ?? faults.Any(fleet.Devices);
            var (what, happen) = faults.Any<(string, Func<Task>)>([
                ("the job runs", Do(Learn)),
                ("the job runs", Do(Learn)),
                ("a day passes", Do(() => PassDays(1, windows: 100))),
                ("a day passes", Do(() => PassDays(1, windows: 100))),
                ("a week passes without readings", Do(() => PassDays(7, windows: 0))),
                ("job accept", Do(() => fleet.Ask("accepted"))),
                ("job revert of any version", Do(Withdraw)),
                ("job revert and job stop overlap", OverlapAsync),
                ("the controller starts from a backup", RestoreAsync),
                ("the controller restarts", () => RestartAsync(fleet.ControllerState)),
                ($"{device.Name} is replaced", () => ReplaceAsync(device)),
                ($"{device.Name} gets a new disk", () => ChangeDiskAsync(device)),
                device.IsOn ? ($"{device.Name} goes", () => LeaveAsync(device)) : ($"{device.Name} returns", () => ReturnAsync(device)),
            ]);
            faults.Note(
                $"{what}; the job has [{string.Join(", ", fleet.Status?.Versions?.Select(static one => $"{one.Name} {one.State}") ?? [])}]"
            );
            await happen();
            fleet.Pass(faults.Any([1, 2, 6]) * fleet.Tick);
            _record.NoteTrials();
            if (count % 6 == 5)
            {
                _record.RequireTruth();
            }
        }
    }

    private void Learn()
    {
        var before = fleet.Status?.Generation;
        fleet.Submit(job with { LearningRate = job.LearningRate + (++_runs / 64.0) });
        fleet.PassUntil(() => fleet.Status is { State: JobPhase.Completed or JobPhase.Failed } status && status.Generation != before);
        fleet.Pass(s_monitorTime);
        _record.NoteTrials();
        _backups.Add((new(fleet.ControllerState), [.. _record.WithoutVote], fleet.Status));
    }

    // Each monitor judges by itself, so one may refuse a version that the others accept.
    private void PassDays(int days, int windows)
    {
        fleet.TrialWindows = windows;
        fleet.Devices.ForEach(device => device.TrialFault = windows > 0 && faults.Next(3) == 0 ? "it makes more mistakes" : null);
        fleet.Clock.Advance(TimeSpan.FromDays(days));
        fleet.Pass(s_monitorTime);
    }

    private void Withdraw()
    {
        var version = faults.Any(fleet.Status?.Versions ?? []).Name;
        fleet.Submit($$"""{"state":"withdrawn","version":"{{version[^8..]}}"}""");
        _record.Withdrawn.Add(version);
    }

    private async Task OverlapAsync()
    {
        var id = fleet.Now.Ticks;
        IReadOnlyList<JobVersion>? once = null;
        for (var turn = 0; turn < 2; turn++)
        {
            fleet.Submit($$"""{"state":"previous","request":"revert-{{id}}"}""");
            _record.Withdrawn.UnionWith(fleet.Status?.Withdrawn ?? []);
            once ??= fleet.Status?.Versions;
            fleet.Submit($$"""{"state":"stopped","request":"stop-{{id}}"}""");
            await (faults.Next(3) == 0 ? RestartAsync(fleet.ControllerState) : Task.CompletedTask);
        }

        Assert.Equal(WithdrawnOf(once), WithdrawnOf(fleet.Status?.Versions));

        static IEnumerable<string>? WithdrawnOf(IReadOnlyList<JobVersion>? versions) =>
            versions?.Where(static one => one.State == VersionState.Withdrawn).Select(static one => one.Name);
    }

    private Task RestoreAsync()
    {
        var backup = faults.Any(_backups);
        _record.WithoutVote = [.. backup.WithoutVote];
        var age = fleet.Clock.GetUtcNow() - backup.Status?.Versions?.Max(static version => version.Time);
        _record.ExpiredTrial = age >= TimeSpan.FromDays(7) ? backup.Status?.Trial : null;
        return RestartAsync(new(backup.State));
    }

    private async Task RestartAsync(SimulatedStore state)
    {
        await fleet.ReplaceControllerAsync(state);
        fleet.PassUntil(() => fleet.Status is not null);
    }

    private async Task ReplaceAsync(Device device)
    {
        await device.SwitchOffAsync();
        fleet.Devices.Remove(device);
        _record.Lost.Remove(device);
        _record.Excused.Remove(device);

        // The last letter of a name gives the hall.
        var name = $"spare{_replaced.Count}-{device.Name[^1]}";
        _replaced[device.Name] = name;
        Configure();
        await fleet.AddAsync(name, former: faults.Next(2) == 0 ? device : null);
    }

    private async Task ChangeDiskAsync(Device device)
    {
        await device.SwitchOffAsync();
        device.ChangeDisk();
        await ReturnAsync(device);
    }

    private async Task LeaveAsync(Device device)
    {
        var way = faults.Next(4);
        faults.Note(
            way == 0 ? "it is stopped"
            : way == 1 ? "it is drained"
            : "it loses its power"
        );
        if (way == 1)
        {
            _drained.Add(device.Name);
            Configure();
        }

        await (way == 0 ? device.StopAsync() : device.SwitchOffAsync());
        (way < 2 ? _record.Excused : _record.Lost).Add(device);
    }

    private Task ReturnAsync(Device device)
    {
        _record.Lost.Remove(device);
        _record.Excused.Remove(device);
        if (_drained.Remove(device.Name))
        {
            Configure();
        }

        return device.SwitchOnAsync();
    }

    private void Configure()
    {
        var forgotten = _replaced.Keys.ToDictionary(static name => name, static _ => true);
        fleet.Configure(
            JsonSerializer.Serialize(
                new
                {
                    draining = _drained,
                    replaced = _replaced,
                    forgotten,
                }
            )
        );
        fleet.Pass(fleet.Tick);
    }
}
