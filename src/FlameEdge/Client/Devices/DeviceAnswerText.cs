using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Live;

namespace FlameEdge.Client.Devices;

/// <summary>Formats people's answers about a device as monitors read them.</summary>
internal static class DeviceAnswerText
{
    /// <summary>Formats an answer as JSON if there is a question, otherwise as a plain word.</summary>
    public static string Answer(LiveQuestion? question, string answer) =>
        question is null ? answer : new JsonObject { ["id"] = question.Id, ["class"] = answer }.ToJsonString();

    /// <summary>Formats a label for a period.</summary>
    public static string Label(DateTimeOffset from, DateTimeOffset to, string label) =>
        new JsonObject
        {
            ["from"] = Text(from),
            ["to"] = Text(to),
            ["class"] = label,
        }.ToJsonString();

    private static string Text(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
}
