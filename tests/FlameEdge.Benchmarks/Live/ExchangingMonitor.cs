using System.Globalization;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Benchmarks.Live;

/// <summary>
/// A monitor that gets two windows a day, an answer for each, and a new model as soon as it uses the last one. It runs until it is killed.
/// </summary>
/// <remarks>
/// It writes a line when people see something: <c>answer CLASS VALUES</c> when their answer is kept, <c>model NUMBER</c> when another one
/// is in use. <c>time SECONDS</c> comes before its clock moves.
/// </remarks>
internal sealed class ExchangingMonitor
{
    private const string Device = "press-1";
    private static readonly TimeSpan s_pause = TimeSpan.FromHours(12);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly TextWriter _output;
    private readonly FakeTimeProvider _time;
    private readonly Random _random;
    private readonly JobModels _models;
    private readonly MonitorStore _memories;
    private readonly MonitorRun _run;
    private int _next;
    private string? _given;
    private LiveQuestion? _question;

    private ExchangingMonitor(IStateStore state, DateTimeOffset start, int model, TextWriter output)
    {
        _output = output;
        _time = new(start);
        _next = model + 1;
        _random = new((int)start.ToUnixTimeSeconds());
        _models = new(state);
        _memories = new(state);

        // An alarm would widen what an answer is about.
        var settings = new MonitorSettings
        {
            Dataset = Dataset.Name,
            Model = NumberedModel.Job,
            SilentAfter = MonitorSettings.Never,
            QuestionsPerDay = 24,
            Alarm = new() { RaiseAfter = "365d" },
        };
        _run = new(
            new(MonitorRules.Of(settings, Dataset), _time),
            new()
            {
                Agent = new("line"),
                Board = new TestBoard { Posted = Notice },
                State = state,
                DataFolder = ".",
                Models = _models,
                Open = static (_, _, _, _) => new NumberedModel(),
                IsListening = static () => true,
                Refuse = static (topic, why, _) => throw new InvalidOperationException($"{topic}: {why}"),
                Tell = static text => throw new InvalidOperationException(text),
                Time = _time,
            }
        );
    }

    /// <summary>What is watched.</summary>
    public static TelemetrySettings Dataset { get; } =
        new()
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean", "std"],
            DeviceLevel = 1,
        };

    /// <summary>Runs one on a state folder.</summary>
    /// <param name="state">Its state.</param>
    /// <param name="start">What its clock shows.</param>
    /// <param name="model">The number of the model that it used last; 0 for none.</param>
    /// <param name="output">Where it writes what people see.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public static async Task RunAsync(
        IStateStore state,
        DateTimeOffset start,
        int model,
        TextWriter output,
        CancellationToken cancellationToken
    )
    {
        var monitor = new ExchangingMonitor(state, start, model, output);
        monitor._models.Use([NumberedModel.Job]);
        monitor._run.Monitor.Restore(await monitor._memories.LoadAsync(cancellationToken));
        await monitor.OfferAsync(cancellationToken);
        while (true)
        {
            await monitor.WatchAsync(cancellationToken);
        }
    }

    /// <summary>A labelled window in words.</summary>
    public static string TextOf(string name, float[] window) =>
        string.Create(CultureInfo.InvariantCulture, $"{name} {window[0]:R} {window[1]:R}");

    // As an agent does that hears of a new model.
    private async Task OfferAsync(CancellationToken cancellationToken)
    {
        _models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { [NumberedModel.Job] = NumberedModel.HashOf(_next) });
        if ((await _models.MissingAsync(cancellationToken)).Count > 0)
        {
            await _models.KeepAsync(NumberedModel.File(_next), cancellationToken);
        }
    }

    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        await PassAsync(s_pause, cancellationToken);
        await OfferAsync(cancellationToken);
        var isFaulty = _random.Next(2) == 1;
        var shownAt = _time.GetUtcNow();

        // The second value grows day by day: people are asked only about windows that look new.
        float[] window = [(float)((isFaulty ? 7 : 3) + _random.NextDouble()), (float)(shownAt - DateTimeOffset.UnixEpoch).TotalDays];
        _run.Monitor.NoteMessage(Device, FieldSigns.All);
        _run.Monitor.Take(Device, window);
        await PassAsync(s_minute, cancellationToken);

        var name = isFaulty ? "bearing" : "healthy";
        var from = $"{shownAt:O}";
        var to = $"{_time.GetUtcNow():O}";
        var answer =
            _question is { } asked && asked.Time == shownAt
                ? $$"""{"id":"{{asked.Id}}","class":"{{name}}"}"""
                : $$"""{"from":"{{from}}","to":"{{to}}","class":"{{name}}"}""";
        if (_run.Monitor.Requests.Answer(Device, answer) is { } why)
        {
            throw new InvalidOperationException(why);
        }

        _given = TextOf(name, window);
        await _run.TurnAsync(cancellationToken);
        Acknowledge();
    }

    private async Task PassAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        _output.WriteLine($"time {(_time.GetUtcNow() + time).ToUnixTimeSeconds()}");
        _time.Advance(time);
        await _run.TurnAsync(cancellationToken);
    }

    private void Acknowledge()
    {
        if (_given is { } answer)
        {
            _output.WriteLine($"answer {answer}");
            _given = null;
        }
    }

    private void Notice(LiveTopic topic, string? text)
    {
        if (topic.Kind == LiveKind.Question && text is null)
        {
            // A person takes the disappearing question as a confirmation.
            _question = null;
            Acknowledge();
        }
        else if (topic.Kind == LiveKind.Question)
        {
            _question = JsonSerializer.Deserialize(text!, LiveJson.Default.LiveQuestion);
        }
        else if (
            topic.Kind == LiveKind.Model
            && text is not null
            && JsonSerializer.Deserialize(text, LiveJson.Default.LiveModel)?.Model == NumberedModel.NameOf(_next)
        )
        {
            _output.WriteLine($"model {_next}");
            _next++;
        }
    }
}
