using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Replaying;

/// <summary>One dataset and its monitor in the form of an agent's configuration. They are read and checked as in an agent.</summary>
/// <param name="Name">The dataset's name.</param>
/// <param name="Telemetry">The item of <c>telemetry</c>.</param>
/// <param name="Monitor">The item of <c>monitors</c>.</param>
internal sealed record ReplaySettings(string Name, JsonObject Telemetry, JsonObject Monitor)
{
    private const string TelemetryList = "telemetry",
        MonitorList = "monitors";

    /// <summary>The dataset and the monitor as an agent's configuration.</summary>
    public JsonObject Configuration =>
        new() { [TelemetryList] = new JsonArray(Telemetry.DeepClone()), [MonitorList] = new JsonArray(Monitor.DeepClone()) };

    /// <summary>A dataset with a monitor that has all defaults.</summary>
    public static ReplaySettings Of(string name, JsonObject telemetry) => new(name, telemetry, new() { ["dataset"] = name });

    /// <summary>The settings with changes such as <c>monitors.presses.silentAfter=5m</c>. List and name may be left out.</summary>
    /// <exception cref="TopologyException">A change is not of that form.</exception>
    public ReplaySettings With(IEnumerable<string> changes) => changes.Aggregate(this, static (settings, change) => settings.With(change));

    /// <summary>Reads the dataset's settings. Each call returns a new object.</summary>
    /// <exception cref="TopologyException">An agent would refuse the settings.</exception>
    public TelemetrySettings ReadDataset() =>
        TelemetryReading.Read(SettingsItem.Parse(ListOf(Telemetry)), $"{TelemetryList}.{Name}") is var reading
        && reading.Sources is [var dataset]
            ? dataset
            : throw Refusal(reading.Refused.Select(static key => key.Text));

    /// <summary>Reads the monitor's settings, and checks its rules against its dataset if that is given.</summary>
    /// <exception cref="TopologyException">An agent would refuse the settings.</exception>
    public MonitorSettings ReadMonitor(params IReadOnlyList<TelemetrySettings> datasets) =>
        MonitorReading.Read(SettingsItem.Parse(ListOf(Monitor)), $"{MonitorList}.{Name}").Fitting(datasets) is var reading
        && reading.Monitors is [var monitor]
            ? monitor
            : throw Refusal(reading.Refused.Select(static key => key.Text));

    private static byte[] ListOf(JsonObject item) => Encoding.UTF8.GetBytes($"[{item.ToJsonString()}]");

    private static TopologyException Refusal(IEnumerable<string> faults) =>
        new($"{string.Join("; ", faults)}. Change it with --set; docs/reference/configuration.md lists the keys");

    private ReplaySettings With(string change)
    {
        if (change.Split('=', 2) is not [{ Length: > 0 } path, var text])
        {
            throw new TopologyException($"--set '{change}' is not key=value, such as window.samples=6");
        }

        var key = KeyOf(path, text)
            ?? throw new TopologyException($"--set '{path}': name a key of the dataset or its monitor, such as window.samples");
        var problems = new SpecProblems();
        var value = ItemKey.ValueOf(text, $"--set {path}", problems);
        if (value is null || !problems.IsEmpty)
        {
            throw new TopologyException($"--set {path}: '{text}' is not valid JSON; write a list like '[\"a\", \"b\"]', with the quotes");
        }

        if (key.Inner.Count == 0 && value is SpecSequence { Items: [var only] })
        {
            value = only;
        }

        var item = key.List == TelemetryList ? Telemetry : Monitor;
        var items = new NamedItems(key.List, JsonSpecReader.Read(ListOf(item), key.List, problems));
        if ((items.Change(key, value) ?? (items.Node.Items.Count == 1 ? null : $"change only the item '{Name}'")) is { } fault)
        {
            throw new TopologyException($"--set {path}: {fault}");
        }

        var changed = JsonNode.Parse(ConfigText.Json(items.Node.Items[0])) as JsonObject ?? [];
        if (key.Inner is ["window", "samples" or "seconds"] && changed["window"] is JsonObject window && window.ContainsKey(key.Inner[1]))
        {
            // A window has either 'samples' or 'seconds'.
            window.Remove(key.Inner[1] == "samples" ? "seconds" : "samples");
        }

        return key.List == TelemetryList ? this with { Telemetry = changed } : this with { Monitor = changed };
    }

    private ItemKey? KeyOf(string path, string text)
    {
        var first = path.Split('.')[0];
        if (first is TelemetryList or MonitorList)
        {
            return ItemKey.Of(path == first && text.StartsWith('[') ? $"{path}.{Name}" : path);
        }

        var isOfMonitor = MonitorKeys.All.Contains(first);
        return ItemKey.Of($"{(isOfMonitor ? MonitorList : TelemetryList)}.{Name}.{path}");
    }
}
