using System.Text;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>An intake on the test's clock and thread, with an observer that writes down what it receives.</summary>
internal sealed class PlayedIntake : IWindowObserver
{
    private IntakeStore _store;

    /// <param name="keys">Keys of the dataset beside its name, as JSON with single quotes.</param>
    /// <param name="isWatched">False leaves the observer out.</param>
    public PlayedIntake(string keys, bool isWatched = true)
    {
        var reading = Read(keys);
        Assert.Empty(reading.Refused);
        Settings = reading.Sources[0];
        Intake = new(Settings, Clock, Log.Add) { Observer = isWatched ? this : null };
        _store = new(State, Settings, Intake, Clock);
    }

    public MemoryStateStore State { get; } = new();

    public TestClock Clock { get; } = new();

    public TelemetrySettings Settings { get; private set; }

    public TelemetryIntake Intake { get; private set; }

    public List<string> Log { get; } = [];

    public List<TelemetryRow> Rows { get; } = [];

    public List<(string Device, FieldSigns Signs)> Heard { get; } = [];

    public List<float[]> Windows { get; } = [];

    public List<string> Offline { get; } = [];

    /// <summary>Each impairment, and null for each end of one.</summary>
    public List<string?> Impairments { get; } = [];

    /// <summary>The devices that the observer knows.</summary>
    public HashSet<string> Known { get; } = new(StringComparer.Ordinal);

    /// <summary>The first feature of each window.</summary>
    public float[] Firsts => [.. Windows.Select(static window => window[0])];

    /// <summary>All drops, such as <c>late 1, repeated 2</c>.</summary>
    public string Dropped =>
        string.Join(", ", Intake.Drops.ByReason.Select(static drop => $"{drop.Key} {drop.Value}").Order(StringComparer.Ordinal));

    public bool KnowsAny => Known.Count > 0;

    public static TelemetryReading Read(string keys) =>
        TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{{'name':'test',{keys}}}]".Replace('\'', '"')));

    /// <summary>Sends a message whose JSON has single quotes.</summary>
    public void Send(string topic, string text, bool isRetained = false) =>
        Rows.AddRange(Intake.Take(new TopicMessage(topic, Encoding.UTF8.GetBytes(text.Replace('\'', '"'))) { IsRetained = isRetained }));

    /// <summary>Sends a value <c>v</c> with its time <c>t</c> on the topic <c>s</c>.</summary>
    public void Send(double time, double value) => Send("s", FormattableString.Invariant($"{{'t':{time},'v':{value}}}"));

    public void Pass(double seconds)
    {
        Clock.Advance(TimeSpan.FromSeconds(seconds));
        Rows.AddRange(Intake.Tick());
    }

    /// <summary>Stores what is due, as the agent does once a minute.</summary>
    public Task SaveAsync() => _store.SaveAsync(Rows.Count, isEnding: false, TestContext.Current.CancellationToken);

    /// <summary>Stops in order. Without this call, the next start is one after a kill.</summary>
    public Task StopAsync()
    {
        Rows.AddRange(Intake.Tick(isEnding: true));
        return _store.SaveAsync(Rows.Count, isEnding: true, TestContext.Current.CancellationToken);
    }

    /// <summary>Starts a new intake with what is stored, perhaps with other keys or another clock.</summary>
    public Task StartAsync(string? keys = null, TimeProvider? clock = null)
    {
        if (keys is not null)
        {
            Settings = Assert.Single(Read(keys).Sources);
        }

        Intake = new(Settings, clock ?? Clock, Log.Add) { Observer = Intake.Observer };
        _store = new(State, Settings, Intake, clock ?? Clock);
        return _store.LoadAsync(Rows.Count, TestContext.Current.CancellationToken);
    }

    /// <summary>Stops in order, and starts so many seconds later.</summary>
    public async Task RestartAsync(double seconds = 0, string? keys = null)
    {
        await StopAsync();
        Clock.Advance(TimeSpan.FromSeconds(seconds));
        await StartAsync(keys);
    }

    public void NoteMessage(string device, FieldSigns fields)
    {
        Heard.Add((device, fields));
        if (Known.Count < Settings.Places)
        {
            Known.Add(device);
        }
    }

    public void NoteAvailability(string device, Availability state) => Offline.AddRange(state == Availability.Online ? [] : [device]);

    public void Impair(string? why)
    {
        if (why is not null || Impairments.Count > 0)
        {
            Impairments.Add(why);
        }
    }

    public bool Knows(string device) => Known.Contains(device);

    public string LevelOf(string device) => $"level-of-{device}";

    public void Take(string device, float[] features) => Windows.Add(features);
}
