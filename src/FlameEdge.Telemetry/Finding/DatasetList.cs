using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Completes drafts with name, window, classes and monitor, and collects them.</summary>
internal sealed class DatasetList(SurveyContext context)
{
    /// <summary>The value of <c>alarm.acceptAfter</c> for a new dataset.</summary>
    public const string AcceptAfter = "24h";

    /// <summary>The key of the limit for silence that a search writes.</summary>
    public const string FirstSilentAfter = "firstSilentAfter";

    private const string HealthyClass = "ok";
    private readonly HashSet<string> _names = new(context.Names, StringComparer.Ordinal);

    /// <summary>The reason for leaving out a sender when the agent has no room.</summary>
    public static string Full => $"an agent has at most {TelemetryReading.MaximumCount} datasets";

    /// <summary>The datasets added so far.</summary>
    public List<FoundDataset> All { get; } = [];

    /// <summary>Notes about the datasets, to be shown to the user.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Why no further dataset can be added; null if one can.</summary>
    public string? WhyFull => context.Names.Count + All.Count < TelemetryReading.MaximumCount ? null : Full;

    /// <summary>Adds a dataset. Returns the reason if that is not possible, else null.</summary>
    public string? Add(DatasetDraft draft, List<TopicTrial> topics)
    {
        if (WhyFull is { } full)
        {
            return full;
        }

        var pace = SendingPace.Of(topics, context.Seconds);
        var steady = draft.Product?.Rule.SendsChanges == true ? pace with { Pause = null, SteadyPause = null } : pace;
        var devices = topics
            .SelectMany(static topic => topic.Devices)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
        if (!draft.Settings.HasOnlyStates)
        {
            var window = draft.Signal is { } signal ? SignalSettings.Window(signal) : steady.Window();
            draft = (draft.Profile is null ? draft.With(window) : draft).With(("classes", new JsonArray(HealthyClass)));
        }

        var (named, source) = DatasetNames
            .Of(draft, devices)
            .Where(name => !_names.Contains(name))
            .SelectMany(name => Named(draft, name, topics))
            .First();
        named = SignalSettings.WithVibration(SignalSettings.WithRate(named), isCopy: source is not null);
        if (named.Refusal() is { } refusal)
        {
            return refusal;
        }

        var name = named.Settings.Name;
        _names.Add(name);
        var shown = devices.ConvertAll(static device => device.Length == 0 ? LiveTopic.All : device);
        All.Add(
            new(name, named.ToJson(), MonitorOf(named, steady), shown, pace.Pause)
            {
                IsOfProduct = draft.Product is not null,
                Topics = [.. topics.Select(static topic => topic.Topic.Name)],
            }
        );
        Notes.AddRange(SignalSettings.NotesOf(named));
        if (source is not null)
        {
            Notes.Add($"{name} has the fields, window and classes of {source}.");
        }

        if (devices.Count > DeviceLimit.Default)
        {
            Notes.Add(
                $"{name} has {devices.Count} devices, and no level of the topics divides them. "
                    + $"An agent watches the first {DeviceLimit.Default}, unless you raise 'maxDevices'."
            );
        }

        return null;
    }

    private static JsonObject MonitorOf(DatasetDraft draft, SendingPace pace)
    {
        JsonObject monitor = new() { ["dataset"] = draft.Settings.Name };
        if (draft.Settings.HasOnlyStates)
        {
            return monitor;
        }

        monitor["model"] = draft.Settings.Name;
        foreach (var (key, value) in draft.Profile?.Monitor ?? [])
        {
            monitor.TryAdd(key == "silentAfter" ? FirstSilentAfter : key, value?.DeepClone());
        }

        // Sparkplug reports by exception, and has its death messages.
        if (draft.Settings.Format == "sparkplug")
        {
            monitor.Remove(FirstSilentAfter);
        }
        else if (pace.SilentAfter(draft.Profile?.IntervalSeconds ?? 0) is { } silence)
        {
            monitor.TryAdd(FirstSilentAfter, silence);
        }

        (monitor["alarm"] ??= new JsonObject())["acceptAfter"] = AcceptAfter;
        return monitor;
    }

    // Do not use a name under which other agents read different fields, because the agents could not learn together.
    private IEnumerable<(DatasetDraft Draft, string? Source)> Named(DatasetDraft draft, string name, List<TopicTrial> topics)
    {
        var named = draft.With(("name", name));
        var forms = context.Others.FormsOf(name);
        if (forms.Count == 0)
        {
            yield return (named, null);
        }

        foreach (
            var form in forms
                .Where(_ => !draft.Settings.HasOnlyStates)
                .DistinctBy(static form => string.Join('\n', form.Fields), StringComparer.Ordinal)
        )
        {
            if (form.ApplyTo(named, topics) is { } copy)
            {
                yield return (copy, form.Agent);
            }
        }
    }
}
