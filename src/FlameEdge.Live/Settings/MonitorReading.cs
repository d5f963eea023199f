using System.Text.Json;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Settings;

/// <summary>The result of reading the section <c>monitors</c>.</summary>
/// <param name="Monitors">The valid monitors.</param>
/// <param name="Refused">The rejected monitors, each with its invalid key.</param>
internal sealed record MonitorReading(IReadOnlyList<MonitorSettings> Monitors, IReadOnlyList<MonitorRefusal> Refused)
{
    /// <summary>The maximum number of monitors. Further ones are rejected.</summary>
    public const int MaximumCount = 32;

    /// <summary>Reads the list. Errors are returned in the result, and an invalid item does not affect the others.</summary>
    public static MonitorReading Read(ReadOnlySpan<byte> json)
    {
        try
        {
            return Read(SettingsItem.Parse(json));
        }
        catch (JsonException error)
        {
            return new([], [new("monitors", error.Message.TrimEnd('.'))]);
        }
    }

    /// <summary>Returns a copy that rejects the monitors of datasets that are not collected.</summary>
    public MonitorReading For(IReadOnlyCollection<string> datasets) =>
        Without(
            from monitor in Monitors
            where !datasets.Contains(monitor.Dataset)
            let advice = NearestName.Of(monitor.Dataset, datasets) is { } near ? $"; did you mean '{near}'?"
            : datasets.Count > 0 ? $"; it has {string.Join(", ", datasets)}"
            : string.Empty
            select (monitor, "dataset", $"the section telemetry has no dataset '{monitor.Dataset}'{advice}")
        );

    /// <param name="name">The name in messages of the list's only item; by default items are numbered.</param>
    internal static MonitorReading Read(SpecNode list, string? name = null)
    {
        if (SettingsItem.AllOf(list, index => name ?? $"monitors[{index}]") is not { } items)
        {
            return new([], [new(SettingsItem.ProblemOf(list, "monitors", $"it must be {MonitorKeys.List}"))]);
        }

        var monitors = new List<MonitorSettings>();
        var refused = new List<MonitorRefusal>();
        foreach (var item in items)
        {
            if (monitors.Count == MaximumCount)
            {
                item.Report([(string.Empty, $"an agent has at most {MaximumCount} monitors")]);
            }
            else if (MonitorKeys.Read(item) is { } settings)
            {
                item.Report(FixedRules.Problems(settings));
                item.Report(item.Problems.Count == 0 ? Conflicts(settings, monitors) : []);
                monitors.AddRange(item.Problems.Count == 0 ? [settings] : []);
            }

            refused.AddRange(item.Problems.Select(static problem => new MonitorRefusal(problem)));
        }

        return new(monitors, refused);
    }

    /// <summary>Returns a copy that rejects the monitors whose rules name a state or field that their dataset lacks.</summary>
    internal MonitorReading Fitting(IReadOnlyList<TelemetrySettings> datasets) =>
        Without(
            from monitor in Monitors
            join dataset in datasets on monitor.Dataset equals dataset.Name
            from misfit in FixedRules.Misfits(monitor, dataset)
            select (monitor, misfit.Key, misfit.Why)
        );

    private static IEnumerable<(string Key, string Why)> Conflicts(MonitorSettings settings, List<MonitorSettings> earlier)
    {
        var models = earlier
            .Append(settings)
            .Select(static one => one.Model)
            .OfType<string>()
            .Where(static one => !MonitorKeys.IsFile(one));
        if (models.Distinct().Count() > LearnedModelName.Most)
        {
            yield return ("model", $"an agent uses models of at most {LearnedModelName.Most} jobs");
        }
        else if (earlier.Exists(other => other.Dataset == settings.Dataset))
        {
            yield return ("dataset", $"'{settings.Dataset}' has a monitor already");
        }
    }

    private MonitorReading Without(IEnumerable<(MonitorSettings Monitor, string Key, string Why)> found)
    {
        var faults = found.ToList();
        var refusals = faults.Select(static fault =>
            fault.Monitor.Item is { } item
                ? new MonitorRefusal(item.ProblemOf(fault.Key, fault.Why))
                : new($"monitors.{fault.Key}", fault.Why)
        );
        return faults.Count == 0
            ? this
            : new([.. Monitors.Except(faults.Select(static fault => fault.Monitor))], [.. Refused, .. refusals]);
    }
}

/// <summary>An invalid key in a monitor's settings.</summary>
/// <param name="Key">Its path, such as <c>monitors[0].silentAfter</c>.</param>
/// <param name="Why">What is wrong and what would be right.</param>
internal sealed record MonitorRefusal(string Key, string Why)
{
    internal MonitorRefusal(SpecProblem problem)
        : this(problem.Key, problem.Why) => Text = SettingsItem.TextOf(problem);

    /// <summary>The whole message, with the line and the column if they are known.</summary>
    internal string Text { get; } = $"{Key}: {Why}";
}
