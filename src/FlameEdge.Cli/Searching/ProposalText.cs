using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Cli.Searching;

/// <summary>Shows a proposal to people.</summary>
internal static class ProposalText
{
    private const int LineWidth = 120;
    private const int DevicesWidth = 32;
    private const int ValuesWidth = 64;
    private const int LongestName = 60;
    private const int MinuteSeconds = 60;
    private const int MaxDeviceRules = 8;

    // Filters keep their plus signs. Control characters are still escaped.
    private static readonly JsonSerializerOptions s_json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes the table of datasets, what was left out, and the notes.</summary>
    public static void Write(Proposal proposal, TimeSpan listened, TextWriter output)
    {
        var devices = Count(
            proposal.Datasets.SelectMany(static dataset => dataset.Devices).Distinct(StringComparer.Ordinal).Count(),
            "device"
        );
        output.WriteLine($"Listened for {TimeOf(listened.TotalSeconds)}: {Count(proposal.Topics, "topic")}, {devices}.");
        output.WriteLine();
        if (proposal.Datasets.Count > 0)
        {
            WriteTable(
                [
                    ["dataset", "devices", "every", "values"],
                    .. proposal.Datasets.Select(RowOf),
                ],
                output
            );
            output.WriteLine();
        }

        proposal.Datasets.SelectMany(RulesOf).ToList().ForEach(output.WriteLine);
        var reasons = proposal
            .LeftOut.GroupBy(static one => one.Why, static one => one.What, StringComparer.Ordinal)
            .Select(static names => $"{Few([.. names], ValuesWidth)} ({PlainText.Of(names.Key)})")
            .ToList();
        if (reasons.Count > 0)
        {
            var line = $"Left out: {string.Join("; ", reasons)}.";
            foreach (var text in line.Length <= LineWidth ? [line] : reasons.Select(static reason => $"  {reason}").Prepend("Left out:"))
            {
                output.WriteLine(text);
            }
        }

        foreach (var note in proposal.Notes)
        {
            output.WriteLine(PlainText.Of(note));
        }
    }

    /// <summary>A line for each rule of a dataset's <c>alarm.when</c>, and for the first rules of single devices.</summary>
    public static IEnumerable<string> RulesOf(ProposedDataset dataset) =>
        MonitorReading
            .Read(Encoding.UTF8.GetBytes($"[{dataset.Monitor}]"))
            .Monitors.SelectMany(monitor =>
                FixedRules
                    .StatesOf(monitor)
                    .Select(rule => $"{dataset.Name} raises an alarm when {rule.Text}.")
                    .Concat(FirstOf([.. RulesOfDevices(monitor)], dataset.Name))
            )
            .Select(static line => PlainText.Of(line));

    /// <summary>Writes the settings as JSON, with a line for each item.</summary>
    public static void WriteSettings(Proposal proposal, TextWriter output)
    {
        output.WriteLine("{");
        WriteList("telemetry", [.. proposal.Datasets.Select(static dataset => dataset.Telemetry)], ",", output);
        WriteList("monitors", [.. proposal.Datasets.Select(static dataset => dataset.Monitor)], string.Empty, output);
        output.WriteLine("}");
    }

    private static IEnumerable<string> RulesOfDevices(MonitorSettings monitor) =>
        from device in monitor.Devices ?? []
        from rule in FixedRules.RulesIn(device.Value.When)
        let name = device.Value.Shown?.GetValueOrDefault(rule.Field)?.Name ?? monitor.Shown?.GetValueOrDefault(rule.Field)?.Name
        select rule.Values is [ValueSet.NoFault]
            ? $"{device.Value.Name ?? device.Key} raises no alarm for {name ?? rule.Field}, because of its description."
            : $"{device.Value.Name ?? device.Key} raises an alarm when {(rule with { Field = name ?? rule.Field }).Text}.";

    private static List<string> FirstOf(List<string> rules, string dataset) =>
        rules.Count <= MaxDeviceRules + 1
            ? rules
            :
            [
                .. rules.Take(MaxDeviceRules),
                $"{dataset} has {rules.Count - MaxDeviceRules} more rules for single devices; see 'devices' in its item of 'monitors'.",
            ];

    private static void WriteList(string key, List<JsonObject> items, string end, TextWriter output)
    {
        output.WriteLine($"  \"{key}\": [");
        foreach (var (index, item) in items.Index())
        {
            output.WriteLine($"    {Escaped(item.ToJsonString(s_json))}{(index < items.Count - 1 ? "," : string.Empty)}");
        }

        output.WriteLine($"  ]{end}");
    }

    // Escapes the characters that would control a terminal, so that the pasted JSON keeps its values.
    private static string Escaped(string json) =>
        string.Concat(json.Select(static letter => PlainText.Of($"{letter}")[0] == letter ? $"{letter}" : $"\\u{(int)letter:x4}"));

    private static string[] RowOf(ProposedDataset dataset) =>
        [
            dataset.Name,
            Few(dataset.Devices, DevicesWidth),
            dataset.Pause is { } pause ? TimeOf(pause) : "-",
            Few(
                [
                    .. (dataset.Telemetry["fields"]?.AsArray() ?? [])
                        .Concat(dataset.Telemetry["states"]?.AsArray() ?? [])
                        .Select(static name => $"{name}"),
                ],
                ValuesWidth
            ),
        ];

    private static void WriteTable(List<string[]> rows, TextWriter output)
    {
        var widths = rows[0].Select((_, column) => rows.Max(row => row[column].Length)).ToList();
        foreach (var row in rows)
        {
            output.WriteLine($"  {string.Join("   ", row.Select((cell, column) => cell.PadRight(widths[column])))}".TrimEnd());
        }
    }

    private static string Few(IReadOnlyList<string> names, int width)
    {
        var shown = names.Take(width).Select(static name => PlainText.Cut(PlainText.Of(name), LongestName)).ToList();
        while (shown.Count > 1 && Text().Length > width)
        {
            shown.RemoveAt(shown.Count - 1);
        }

        return Text();

        string Text() => ShortList.Of(shown.Concat(names.Skip(shown.Count)), shown.Count);
    }

    private static string Count(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    private static string TimeOf(double seconds) =>
        seconds <= 2 * MinuteSeconds
            ? string.Create(CultureInfo.InvariantCulture, $"{Math.Round(seconds, seconds < 10 ? 3 : 0)} s")
            : string.Create(CultureInfo.InvariantCulture, $"{seconds / MinuteSeconds:0} min");
}
