using System.Text.Json.Nodes;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Replaying;

/// <summary>An open recording and the settings for its replay, which come from an agent or are assumed.</summary>
/// <param name="Rows">The recording.</param>
/// <param name="Settings">The settings in the form of an agent's configuration.</param>
/// <param name="Plan">The same settings in the form that the replay uses.</param>
/// <param name="Notes">Notes for the user on what was left out or assumed so far.</param>
internal sealed record ReplaySetup(RecordedRows Rows, ReplaySettings Settings, ReplayPlan Plan, List<string> Notes) : IDisposable
{
    // The rows in a window, if rows are less than a second apart.
    private const int FastSamples = 20;

    /// <summary>Checks the settings and opens the recording's files.</summary>
    /// <param name="agent">The content of <c>--telemetry</c>; null without it.</param>
    /// <exception cref="TopologyException">A setting is wrong.</exception>
    /// <exception cref="DatasetException">A file is missing or broken.</exception>
    public static ReplaySetup Read(ReplayRequest request, AgentFile? agent, CancellationToken cancellationToken)
    {
        // The settings are checked before the files are read, which can take long.
        var options = request.Recording;
        var name = agent?.Settings.Name ?? request.Dataset ?? NameOf(options.Paths);
        var early = (agent?.Settings ?? Assumed(name, ["?"], isFast: false)).With(request.Changes);
        early.ReadMonitor();
        options = options with { States = early.Telemetry["states"] is null ? null : early.ReadDataset().States };
        var hasWindows = false;
        var hasFields = agent is not null || !JsonNode.DeepEquals(early.Telemetry["fields"], new JsonArray("?"));
        if (hasFields)
        {
            (options, hasWindows) = WithColumns(options, Playable(early.ReadDataset()));
        }

        var rows = EncodingRefusal.Guard(options.Paths, options.Csv, () => RecordedRows.Open(options, cancellationToken));
        try
        {
            var isFast = rows.Pace > TimeSpan.Zero && rows.Pace < TimeSpan.FromSeconds(1);
            var signal = isFast && !hasWindows ? RecordedBursts.SignalOf(rows) : null;
            var (fields, point) = FieldsOf(rows, hasFields ? null : signal, hasFields);
            var settings = agent is not null
                ? early
                : WithSignal(WithStates(Assumed(name, fields, isFast, point), rows), signal).With(request.Changes);
            var monitor = settings.ReadMonitor(settings.ReadDataset());
            string[] devices = [.. rows.Devices.Select(static device => device.Name)];
            var dataset = Playable(settings.ReadDataset());
            DropUnrecorded(dataset, field => hasWindows || rows.Fields.Contains(field));
            var beside = signal is null || hasFields ? [] : LeaveOutBeside([.. dataset.NumberFields.Intersect(rows.Fields)], rows);
            var plan = new ReplayPlan(dataset, monitor, devices)
            {
                HasBursts = dataset.Window is { Samples: { } length, Step: null } && length > 1 && length <= signal?.Samples,
                HasWindows = hasWindows,
                Zone = options.Zone ?? TimeZoneInfo.Utc,
            };
            if (!hasWindows && !plan.Dataset.HasOnlyStates && !plan.Dataset.NumberFields.SequenceEqual(rows.Fields))
            {
                throw new TopologyException("a measured label needs the list of fields too; add --set 'fields=[…]'");
            }

            List<string> notes =
            [
                .. RecordingRemarks.Of(rows, options),
                .. beside,
                .. FixedRules.StatesOf(monitor).Select(static rule => $"There is an alarm when {rule.Text}."),
            ];
            if (monitor.Model is { } model)
            {
                notes.Add($"The model '{model}' is not used: a replay has no alarms for classes.");
            }

            return new(rows, settings, plan, notes);
        }
        catch
        {
            rows.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Rows.Dispose();

    private static string NameOf(IReadOnlyList<string> paths) =>
        paths is [var only] && SafeName.From(RecordingFile.DeviceOf(only)) is { } name && SafeName.IsSafe(name) ? name : "machines";

    private static ReplaySettings Assumed(string name, IEnumerable<string> fields, bool isFast, JsonArray? point = null)
    {
        var telemetry = new JsonObject
        {
            ["name"] = name,
            ["filter"] = "sensors/+",
            ["deviceLevel"] = 1,
            ["fields"] = new JsonArray([.. fields.Select(static field => JsonValue.Create(field))]),
            ["window"] = new JsonObject { ["samples"] = isFast ? FastSamples : 1 },
        };
        DescribedKeys.Set(telemetry, point, OperatingFields.Key);
        if (!isFast)
        {
            telemetry["features"] = new JsonArray("mean");
        }

        return new(
            name,
            telemetry,
            new()
            {
                ["dataset"] = name,
                ["alarm"] = new JsonObject { ["acceptAfter"] = DatasetList.AcceptAfter },
            }
        );
    }

    // All fields of a dataset get the same features, so watch gives the single values beside a signal a dataset of their own.
    private static string[] LeaveOutBeside(List<string> used, RecordedRows rows)
    {
        var others = rows.Fields.Except(used).ToList();
        rows.Keep(used);
        return others is [var first, ..]
            ?
            [
                $"Beside the bursts, these columns are left out: {RecordingRemarks.ListOf(others)}. "
                    + $"Play them with --set 'fields=[\"{first}\"]'.",
            ]
            : [];
    }

    private static ReplaySettings WithSignal(ReplaySettings assumed, RawSignal? signal)
    {
        if (signal is null)
        {
            return assumed;
        }

        // The rows have times, so with a rate the pause after a short burst would end its window.
        var draft = new DatasetDraft(assumed.Telemetry) { Signal = signal }.With(SignalSettings.Window(signal));
        draft = draft.Settings.Window.Samples > signal.Samples ? draft : SignalSettings.WithVibration(SignalSettings.WithRate(draft));
        return assumed with { Telemetry = draft.ToJson() };
    }

    private static ReplaySettings WithStates(ReplaySettings assumed, RecordedRows rows)
    {
        foreach (var state in rows.States)
        {
            (assumed.Telemetry["states"] ??= new JsonArray()).AsArray().Add((JsonNode)state.Name);
            StateNames.AddRule(assumed.Monitor, state);
        }

        return assumed;
    }

    // Fields that the user has chosen get no operating point, because the other columns are not read.
    private static (IReadOnlyList<string> Fields, JsonArray? Point) FieldsOf(RecordedRows rows, RawSignal? signal, bool areChosen)
    {
        var fields = signal?.Fields ?? rows.Fields;
        var point = areChosen ? null : OperatingFields.Proposed([.. rows.Fields.Except(signal?.Fields ?? [])], fields, signal is not null);
        return (signal?.Fields ?? (areChosen ? rows.Fields : FieldsOf(rows)), point);
    }

    private static IReadOnlyList<string> FieldsOf(RecordedRows rows) =>
        rows.Fields.Count <= TelemetryChecks.MaximumFields
            ? rows.Fields
            : throw new DatasetException(
                $"{rows.Files[0].Name} has {rows.Fields.Count} columns of numbers, and a dataset has at most "
                    + $"{TelemetryChecks.MaximumFields} fields; choose some with --set 'fields=[\"{rows.Fields[0]}\", \"{rows.Fields[1]}\"]'"
            );

    // Topics are removed, because a file has all fields in one row. Class labels are removed, because they have no effect without a model.
    private static TelemetrySettings Playable(TelemetrySettings dataset)
    {
        dataset.Topics = [];
        if (!dataset.LearnsNumbers)
        {
            dataset.Label = new();
        }

        return dataset;
    }

    // A recording without the speed is played as one of a single operating point. One without the orders names no race.
    private static void DropUnrecorded(TelemetrySettings dataset, Predicate<string> isRecorded)
    {
        dataset.OperatingPoint?.RemoveAll(field => !isRecorded(field));
        dataset.BearingOrders = dataset.BearingOrders?.TrueForAll(isRecorded) == true ? dataset.BearingOrders : null;
    }

    private static (RecordingOptions Options, bool HasWindows) WithColumns(RecordingOptions options, TelemetrySettings dataset)
    {
        var columns = new ColumnNames(CsvTable.FormOf(DataFolder.Everywhere, options.Paths[0], options.Csv).Names);
        string[] values = [.. WindowFeatures.NamesOf(dataset)];
        var hasWindows = !dataset.Fields.TrueForAll(columns.Has) && Array.TrueForAll(values, columns.Has);
        var beside = WindowFeatures.BesideOf(dataset).ConvertAll(static one => one.Item);
        values = beside.TrueForAll(columns.Has) ? [.. values, .. beside] : values;
        DropUnrecorded(dataset, field => hasWindows || columns.Has(field));
        return (
            options with
            {
                Fields = hasWindows ? values : [.. dataset.NumberFields],
                States = dataset.States ?? [],
                Device = options.Device
                    ?? (dataset.DeviceFields is [var field] && columns.Has(field) && !options.HasOneDevice ? field : null),
            },
            hasWindows
        );
    }
}
