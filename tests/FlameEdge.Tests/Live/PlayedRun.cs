using System.Runtime.CompilerServices;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live;

/// <summary>A monitor with its disk and its broker, on a clock of the test's own.</summary>
internal sealed class PlayedRun : ILiveBoard
{
    private readonly MonitorSettings settings;
    private readonly OpenClassifier open;
    private MonitorRun run;

    public PlayedRun(MonitorSettings? settings = null, TelemetrySettings? dataset = null, IStateStore? state = null, OpenClassifier? open = null)
    {
        State = state ?? new MemoryStateStore();
        this.open = open ?? (static (_, name, _, _) => throw new ModelMismatchException($"no {name}"));
        this.settings = settings ?? new() { Dataset = "presses", SilentAfter = "1h" };
        Dataset = dataset ?? new() { Name = "presses", Fields = ["x"], Features = ["mean", "std"], DeviceLevel = 1 };
        run = Start();
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));

    /// <summary>What is watched; another one counts from the next start on.</summary>
    public TelemetrySettings Dataset { get; set; }

    public IStateStore State { get; }

    /// <summary>What stands retained, by device and kind.</summary>
    public Dictionary<(string Level, LiveKind Kind), string> Standing { get; } = [];

    /// <summary>Messages that do not stay.</summary>
    public List<(string Level, LiveKind Kind, string Text)> Sent { get; } = [];

    /// <summary>Why something that people wrote has no effect.</summary>
    public List<string> Refused { get; } = [];

    /// <summary>Called before a message is posted or taken down.</summary>
    public Func<LiveTopic, Task> Posting { get; set; } = static _ => Task.CompletedTask;

    /// <summary>The live site that learns from the dataset; null for none.</summary>
    public IWindowLearner? Learner { get; set; }

    public DatasetMonitor Monitor => run.Monitor;

    /// <summary>Models of jobs, as the agent brings them.</summary>
    public JobModels Models { get; private set; } = null!; // Set by the first start.

    /// <summary>The program is killed, and starts again.</summary>
    public async Task RestartAsync()
    {
        run = Start();
        Monitor.Restore(await new MonitorStore(State).LoadAsync(CancellationToken.None));
    }

    /// <summary>Lets time pass in steps, with a window of each of some devices at each step.</summary>
    public async Task PlayAsync(TimeSpan length, TimeSpan step, params (string Device, Func<float[]> Window)[] windows)
    {
        for (var passed = TimeSpan.Zero; passed < length; passed += step)
        {
            Time.Advance(step);
            await run.TurnAsync(CancellationToken.None);
            foreach (var (device, window) in windows)
            {
                Monitor.Hear(device);
                Monitor.Take(device, window());
            }

            await run.TurnAsync(CancellationToken.None);
        }
    }

    public async Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        await Posting(topic);
        topic.RequirePostable(payload);
        var text = Encoding.UTF8.GetString(payload.Span);
        if (topic.IsRetained)
        {
            Standing[(topic.Device, topic.Kind)] = text;
        }
        else
        {
            Sent.Add((topic.Device, topic.Kind, text));
        }
    }

    public async Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        await Posting(topic);
        Standing.Remove((topic.Device, topic.Kind));
    }

    public async IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await Task.Yield();
        yield break;
    }

    public string TextOf(LiveTopic topic) => $"{topic.Device}/{topic.Kind}";

    public string AliveTextOf(AgentId agent) => agent.Value;

    private MonitorRun Start() => new(new(MonitorTerms.Of(settings, Dataset), Time), new()
    {
        Models = Models = new(State),
        Agent = new("line-3"),
        Board = this,
        State = State,
        DataFolder = ".",
        Open = open,
        LearnerOf = _ => Learner,
        IsListening = static () => true,
        Refuse = (topic, why, _) =>
        {
            Refused.Add($"{topic}: {why}");
            return Task.CompletedTask;
        },
        Tell = static _ => { },
        Time = Time,
    });
}
