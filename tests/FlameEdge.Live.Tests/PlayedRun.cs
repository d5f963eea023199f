using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live;

/// <summary>A monitor with its disk and its broker, on a clock of the test's own.</summary>
internal sealed class PlayedRun
{
    private readonly MonitorSettings _settings;
    private readonly OpenClassifier _open;
    private MonitorRun _run;
    private AddedClasses? _added;

    public PlayedRun(
        MonitorSettings? settings = null,
        TelemetrySettings? dataset = null,
        IStateStore? state = null,
        OpenClassifier? open = null
    )
    {
        State = state ?? new MemoryStateStore();
        _open = open ?? (static (_, name, _, _) => throw new ModelMismatchException($"no {name}"));
        _settings = settings ?? new() { Dataset = "presses", SilentAfter = "1h" };
        Dataset = dataset
            ?? new()
            {
                Name = "presses",
                Fields = ["x"],
                Features = ["mean", "std"],
                DeviceLevel = 1,
            };
        _run = Start();
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));

    /// <summary>What is watched; another one counts from the next start on.</summary>
    public TelemetrySettings Dataset { get; set; }

    public IStateStore State { get; }

    public TestBoard Board { get; } = new() { Check = static (topic, payload) => topic.RequirePostable(payload) };

    /// <summary>Why something that people wrote has no effect.</summary>
    public List<string> Refused { get; } = [];

    public List<string> Log { get; } = [];

    /// <summary>The live site that learns from the dataset; null for none.</summary>
    public IWindowLearner? Learner { get; set; }

    public DatasetMonitor Monitor => _run.Monitor;

    /// <summary>Models of jobs, as the agent brings them.</summary>
    public JobModels Models { get; private set; } = null!; // Set by the first start.

    /// <summary>The program is killed, and starts again. From then on classes can be added.</summary>
    public async Task RestartAsync()
    {
        _added = await AddedClasses.LoadAsync(State, Dataset.Name, CancellationToken.None);
        _run = Start();
        Monitor.Restore(await new MonitorStore(State).LoadAsync(CancellationToken.None));
    }

    /// <summary>Lets time pass in steps, with a window of each of some devices at each step.</summary>
    public async Task PlayAsync(TimeSpan length, TimeSpan step, params (string Device, Func<float[]> Window)[] windows)
    {
        for (var passed = TimeSpan.Zero; passed < length; passed += step)
        {
            Time.Advance(step);
            await _run.TurnAsync(CancellationToken.None);
            foreach (var (device, window) in windows)
            {
                Monitor.NoteMessage(device, FieldSigns.All);
                Monitor.Take(device, window());
            }

            await _run.TurnAsync(CancellationToken.None);
        }
    }

    private MonitorRun Start() =>
        new(
            new(MonitorRules.Of(_settings, Dataset) with { Added = _added }, Time),
            new()
            {
                Models = Models = new(State),
                Agent = new("line-3"),
                Board = Board,
                State = State,
                DataFolder = ".",
                Open = _open,
                LearnerOf = _ => Learner,
                IsListening = static () => true,
                Refuse = (topic, why, _) =>
                {
                    Refused.Add($"{topic}: {why}");
                    return Task.CompletedTask;
                },
                Tell = Log.Add,
                Time = Time,
            }
        );
}
