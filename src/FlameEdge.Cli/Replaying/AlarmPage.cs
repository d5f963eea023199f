using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Files;
using FlameEdge.Live;

namespace FlameEdge.Cli.Replaying;

/// <summary>Writes a replay as one HTML file, which holds its data and the chart code of the live page.</summary>
/// <remarks>The default JSON encoder escapes angle brackets, so no name can end a script.</remarks>
internal sealed class AlarmPage(ReplayOutcome outcome, SignalTraces signals)
{
    private const string Folder = "Page/";

    public void Write(string path)
    {
        var parts = TextOf($"{Folder}replay/replay.html").Split("@@");
        var names = typeof(AlarmPage)
            .Assembly.GetManifestResourceNames()
            .Where(static name => name.StartsWith(Folder, StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .ToLookup(Path.GetExtension, StringComparer.Ordinal);
        var imports = new JsonObject { ["imports"] = new JsonObject(names[".js"].Select(ModuleOf)) };
        using var file = BusyFile.Retry(() => File.Create(path));
        file.Write(Encoding.UTF8.GetBytes($"{parts[0]}{string.Concat(names[".css"].Select(TextOf))}{parts[1]}{imports}{parts[2]}"));
        using (var json = new Utf8JsonWriter(file))
        {
            WriteData(json);
        }

        file.Write(Encoding.UTF8.GetBytes(parts[3]));
    }

    private static string TextOf(string resource)
    {
        using var reader = new StreamReader(typeof(AlarmPage).Assembly.GetManifestResourceStream(resource) ?? Stream.Null);
        return reader.ReadToEnd();
    }

    // A module in a data address cannot import by a relative path.
    private static KeyValuePair<string, JsonNode?> ModuleOf(string resource)
    {
        var code = TextOf(resource)
            .Replace("from \"../", "from \"", StringComparison.Ordinal)
            .Replace("from \"./", $"from \"{resource.Split('/')[1]}/", StringComparison.Ordinal);
        return new(resource[Folder.Length..], $"data:text/javascript;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(code))}");
    }

    private void WriteData(Utf8JsonWriter json)
    {
        var rows = outcome.Setup.Rows;
        var alarms = outcome.Alarms.ToLookup(static alarm => alarm.Device, StringComparer.Ordinal);
        var result = ReplayJson.Of(outcome);
        result.Remove("settings"); // They may hold a plant's topics, and people pass this file on.
        json.WriteStartObject();
        json.WritePropertyName("result");
        result.WriteTo(json);
        json.WriteNumber("first", rows.First.ToUnixTimeMilliseconds());
        json.WriteNumber("step", signals.Step.TotalMilliseconds);
        json.WritePropertyName("items");
        new JsonArray([.. Items()]).WriteTo(json);
        json.WriteStartArray("curves");
        var most = Math.Max(1, SignalTraces.SignalsOfPage / (rows.Fields.Count + 1));
        foreach (var (place, device) in rows.Devices.Index().OrderByDescending(device => alarms[device.Item.Name].Count()).Take(most))
        {
            foreach (var (field, name) in rows.Fields.Index().Append((SignalTraces.Score, "score, where 1 is the limit")))
            {
                WriteCurve(json, device.Name, name, signals.RangesOf(place, field));
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    // The same rows and durations as the text output has.
    private IEnumerable<JsonNode> Items()
    {
        var gaps = outcome.Alarms.Where(static alarm => alarm.IsSilence).Select(static alarm => (First: alarm, alarm.Why, alarm.From));
        var faults = outcome.Incidents.Select(static one =>
            (First: one.Faults[0] with { To = one.To, IsOpen = one.IsOpen, End = one.End }, one.Why, one.From)
        );
        return from item in faults.Concat(gaps)
            orderby item.From
            select new JsonObject
            {
                ["device"] = item.First.Device,
                ["kind"] = item.First.Alarm.Kind,
                ["from"] = ReplayFiles.TextOf(item.From),
                ["to"] = ReplayFiles.TextOf(item.First.To),
                ["lasted"] = item.First.IsOpen ? null : TimeWords.Of(item.First.To - item.From),
                ["why"] = item.Why,
                ["ended"] = item.First.End?.Text,
                ["values"] = new JsonArray([.. item.First.Alarm.Because.Select(static reason => (JsonNode)reason.Value)]),
            };
    }

    // Each column has no number, one, or its lowest and its highest.
    private static void WriteCurve(Utf8JsonWriter json, string device, string name, (float Low, float High)[] ranges)
    {
        json.WriteStartObject();
        json.WriteString("device", device);
        json.WriteString("name", name);
        json.WriteStartArray("columns");
        foreach (var (low, high) in ranges)
        {
            json.WriteStartArray();
            if (low <= high)
            {
                json.WriteNumberValue(low);
            }

            if (low < high)
            {
                json.WriteNumberValue(high);
            }

            json.WriteEndArray();
        }

        json.WriteEndArray();
        json.WriteEndObject();
        json.Flush();
    }
}
