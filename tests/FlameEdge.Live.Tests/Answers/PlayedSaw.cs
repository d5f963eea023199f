using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Tests.Live.Classifying;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>One monitored machine with a window every two seconds, and a person who answers.</summary>
internal sealed class PlayedSaw
{
    public const string Level = "saw-1";
    public const float Healthy = 1.8f;
    public const float Worn = 4;
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(2);
    private int _windows;

    private PlayedSaw(PlayedRun run) => Run = run;

    public PlayedRun Run { get; }

    public DateTimeOffset Now => Run.Time.GetUtcNow();

    public LiveState State => JsonSerializer.Deserialize(Run.Board.Retained[(Level, LiveKind.State)], LiveJson.Default.LiveState)!;

    public LiveModel Model => JsonSerializer.Deserialize(Run.Board.Retained[(string.Empty, LiveKind.Model)], LiveJson.Default.LiveModel)!;

    public LiveAlarm? Alarm =>
        Run.Board.Retained.TryGetValue((Level, LiveKind.Alarm), out var json)
            ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm)
            : null;

    public LiveQuestion? Question =>
        Run.Board.Retained.TryGetValue((Level, LiveKind.Question), out var json)
            ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveQuestion)
            : null;

    public static async Task<PlayedSaw> StartAsync(List<string>? classes = null, Action<MonitorSettings>? change = null)
    {
        var settings = new MonitorSettings
        {
            Dataset = "saws",
            SilentAfter = "never",
            Model = "saws",
        };
        change?.Invoke(settings);
        var run = new PlayedRun(
            settings,
            new()
            {
                Name = "saws",
                Fields = ["vib_rms", "load"],
                Features = ["mean"],
                Window = new() { Samples = 4 },
                DeviceLevel = 1,
                Classes = classes ?? ["ok"],
            },
            open: LimitModel.Open
        );
        await run.RestartAsync();
        return new(run);
    }

    /// <summary>Plays windows whose vibration is up to 0.04 above or below a level.</summary>
    public Task PlayAsync(int seconds, float vibration) =>
        Run.PlayAsync(
            TimeSpan.FromSeconds(seconds),
            Step,
            (Level, () => [vibration + (((++_windows % 5) - 2) * 0.02f), 60 + (_windows % 7)])
        );

    /// <summary>Answers, and returns why that is refused.</summary>
    public async Task<string?> AnswerAsync(string text)
    {
        Run.Refused.Clear();
        var why = Run.Monitor.Requests.Answer(Level, text);
        await Run.PlayAsync(Step, Step);
        return why ?? Run.Refused.SingleOrDefault();
    }

    /// <summary>The vibration of each row that is kept, by class.</summary>
    public async Task<ILookup<string, float>> RowsAsync()
    {
        var answers = await new AnswerRows(Run.State, "saws", Run.Monitor.Terms.Form).AllAsync(CancellationToken.None);
        return answers
            .SelectMany(static answer => answer.Windows.Select(window => (answer.Class, Vibration: window[0])))
            .ToLookup(static row => row.Class, static row => row.Vibration, StringComparer.Ordinal);
    }
}
