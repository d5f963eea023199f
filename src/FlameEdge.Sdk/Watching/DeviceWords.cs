using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Live;

namespace FlameEdge.Watching;

/// <summary>What people say about a device, as monitors read it.</summary>
internal static class DeviceWords
{
    /// <summary>An answer: to a question, or a plain word.</summary>
    public static string Answer(LiveQuestion? question, string answer) =>
        question is null ? answer : new JsonObject { ["id"] = question.Id, ["class"] = answer }.ToJsonString();

    /// <summary>An answer about a time.</summary>
    public static string Label(DateTimeOffset from, DateTimeOffset to, string label) =>
        new JsonObject
        {
            ["from"] = Text(from),
            ["to"] = Text(to),
            ["class"] = label,
        }.ToJsonString();

    private static string Text(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
}
