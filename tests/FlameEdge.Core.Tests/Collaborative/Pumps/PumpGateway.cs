using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Pumps;

/// <summary>
/// A gateway's intake, monitor, stored answers and live site, with the settings of <c>watch</c> and <c>learn</c>. The caller gives each
/// part its turns, all in one thread, so a seed repeats exactly.
/// </summary>
internal sealed class PumpGateway
{
    private const string Dataset = "pumps";
    private readonly FakeTimeProvider _time;
    private readonly AddedClasses _added;
    private readonly TelemetrySettings _settings = SettingsOf(new(PumpStory.Pause, PumpStory.Pause, 1));
    private readonly TestBoard _board = new();
    private readonly TelemetryIntake _intake;
    private readonly AnswerTelemetry _answers;
    private readonly MonitorRun _run;
    private (SharedSite Site, LiveRows Rows)? _live;

    private PumpGateway(FakeTimeProvider time, IStateStore state, AddedClasses added)
    {
        _time = time;
        _added = added;
        var monitor = new DatasetMonitor(
            MonitorRules.Of(new() { Dataset = Dataset, Model = Dataset }, _settings) with
            {
                Added = added,
            },
            time
        );
        _intake = new(_settings, time, static _ => { }) { Observer = monitor };
        _answers = new(state, _settings);
        _run = new(
            monitor,
            new()
            {
                Models = new(state),
                Agent = new("gateway"),
                Board = _board,
                State = state,
                DataFolder = ".",
                Open = static (_, name, _, _) => throw new InvalidOperationException($"the test has no file {name}"),
                LearnerOf = _ => _live?.Rows,
                IsListening = static () => true,
                Refuse = static (_, why, _) => throw new InvalidOperationException(why),
                Tell = static _ => { },
                Time = time,
            }
        );
    }

    public static async Task<PumpGateway> OpenAsync(FakeTimeProvider time)
    {
        var state = new MemoryStateStore();
        return new(time, state, await AddedClasses.LoadAsync(state, Dataset, CancellationToken.None));
    }

    public LiveAlarm? AlarmOf(string pump) =>
        _board.Retained.TryGetValue((pump, LiveKind.Alarm), out var json)
            ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm)
            : null;

    /// <summary>Takes a sensor's message. The monitor takes a turn after each window.</summary>
    public Task SendAsync(string pump, string message)
    {
        var windows = _intake.Windows;
        _intake.Take(new($"plant/{pump}", Encoding.UTF8.GetBytes(message)));
        return _intake.Windows > windows ? TurnMonitorAsync() : Task.CompletedTask;
    }

    public Task AnswerAsync(string pump, string answer)
    {
        Assert.Null(_run.Monitor.Requests.Answer(pump, answer));
        return TurnMonitorAsync();
    }

    public Task TurnMonitorAsync() => _run.TurnAsync(CancellationToken.None);

    /// <summary>Does what the role of a site does each second. The site opens once the dataset has enough windows for a scale.</summary>
    public async Task TurnSiteAsync(int seed)
    {
        _live ??= _intake.Latest().Count >= TelemetryCollector.EnoughForScale ? OpenSite(seed) : null;
        if (_live is not var (site, rows))
        {
            return;
        }

        await _answers.PassAnswersAsync(rows, _added, _intake.Observer, CancellationToken.None);
        if (site.IsReviewDue)
        {
            site.Review();
        }

        while (rows.Take() is { } batch)
        {
            site.Learn(batch);
        }
    }

    private static TelemetrySettings SettingsOf(SendingPace pace)
    {
        var chosen = pace.Window().ToDictionary(StringComparer.Ordinal);
        return new()
        {
            Name = Dataset,
            Filter = "plant/+",
            DeviceLevel = 1,
            Fields = [.. PumpStory.Fields],
            Window = new() { Samples = (int?)chosen["window"]?["samples"] },
            Features = [.. chosen["features"]!.AsArray().Select(static name => $"{name}")],
            Classes = ["ok"],
        };
    }

    private static JobSpec JobOf(int seed) =>
        JobTexts.Sound(
            $$"""
            {
              "job": "pumps", "seed": {{seed}},
              "topology": {
                "roles": [{ "name": "site", "isDataConsumer": true }],
                "channels": [
                  { "name": "metadata", "pair": ["site", "site"], "funcTags": { "site": ["announce"] } },
                  { "name": "packet", "pair": ["site", "site"], "funcTags": { "site": ["exchange"] } }
                ]
              },
              "datasets": ["one", "two"],
              "model": { "kind": "mlp", "hidden": [64, 32] },
              "canoe": { "live": true, "preset": "sensors" }
            }
            """
        );

    private (SharedSite, LiveRows) OpenSite(int seed)
    {
        var form = RowForm.Of(_settings);
        var description = new DataDescription
        {
            Classes = _added.After(_settings.Classes),
            Standardize = "given",
            Features = [.. form.Values.Select(FeatureOf)],
        };
        var site = SharedSite.Of(JobOf(seed), "site_0", description, 0, _time);
        var rows = new LiveRows(Dataset, new RowMaker(description), site, _time);
        rows.Begin(form);
        rows.AddClasses(description.Classes);
        _intake.Learner = rows;
        return (site, rows);
    }

    private DescribedFeature FeatureOf(string name, int value)
    {
        var mean = _intake.Latest().Average(window => (double)window[value]);
        return new()
        {
            Column = name,
            Mean = [mean],
            Deviation = [Math.Sqrt(_intake.Latest().Average(window => Math.Pow(window[value] - mean, 2)))],
        };
    }
}
