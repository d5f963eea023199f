using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;

namespace FlameEdge.Tests.Live.History;

/// <summary>An agent with one pump, and the replies that a client gets about it.</summary>
internal sealed class RecordedPump(string[] fields, int samples = 1, IStateStore? state = null)
{
    public PlayedAgent Agent { get; } = new(Dataset(fields, samples), new() { Dataset = "pumps" }, state: state);

    public DateTimeOffset Now => Agent.Time.GetUtcNow();

    public static TelemetrySettings Dataset(string[] fields, int samples = 1) =>
        new()
        {
            Name = "pumps",
            Filter = "hall/+",
            DeviceLevel = 1,
            Fields = [.. fields],
            States = ["door"],
            Features = ["mean"],
            TimeField = "t",
            Window = new() { Samples = samples },
        };

    public static string TextOf(DateTimeOffset time) => time.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>Sends a reading with a time by the pump's clock.</summary>
    public void Send(DateTimeOffset time, float heat, float amps = 4, bool hasWaited = false)
    {
        var text = FormattableString.Invariant($$"""{"t":{{time.ToUnixTimeSeconds()}},"heat":{{heat}},"amps":{{amps}}}""");
        Agent.Send(new("hall/pump", Encoding.UTF8.GetBytes(text)) { IsBacklog = hasWaited });
    }

    public async Task RestartAsync()
    {
        await Agent.StopAsync();
        await Agent.StartAsync();
    }

    /// <summary>The lists of a reply, by their keys.</summary>
    public async Task<ILookup<string, JsonNode?>> AskAsync(string words)
    {
        Agent.Board.Sent.Clear();
        Assert.Null(Agent.Monitor.Requests.Command("pump", $"history {words} a1"));
        List<JsonObject> parts;
        do
        {
            await Agent.TurnAsync();
            parts =
            [
                .. Agent
                    .Board.Sent.Where(static one => one.Kind == LiveKind.History)
                    .Select(static one => JsonNode.Parse(one.Text)!.AsObject()),
            ];
        } while (parts.Count < (int)parts[0]["parts"]!);

        var items = from part in parts from list in part from item in list.Value as JsonArray ?? [] select (list.Key, item);
        return items.ToLookup(static one => one.Key, static one => (JsonNode?)one.item, StringComparer.Ordinal);
    }

    /// <summary>What a chart draws of a field.</summary>
    public async Task<List<(DateTimeOffset Time, float Low, float Mean, float High)>> ChartAsync(string words, string field = "heat")
    {
        var reply = await AskAsync(words);
        var place = reply["values"].Select(static name => (string)name!).ToList().IndexOf($"{field} mean");
        List<JsonNode?> extremes = [.. reply["extremes"]];
        return
        [
            .. from row in reply["rows"].Index()
            let mean = row.Item![place + 1]
            where mean is not null
            let ends = extremes.ElementAtOrDefault(row.Index)?[place]
            select ((DateTimeOffset)row.Item![0]!, (float)(ends?[0] ?? mean), (float)mean, (float)(ends?[1] ?? mean)),
        ];
    }
}
