using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Channels;

namespace FlameEdge.View.Devices;

/// <summary>The options that people can add to an answer.</summary>
internal abstract record AnswerRequest
{
    /// <summary>True to add the class to the dataset if it is missing.</summary>
    public bool Add { get; init; }

    /// <summary>The class of the period of equal length just before the labelled one; null for none.</summary>
    public string? Before { get; init; }

    /// <summary>True if no option is set.</summary>
    public bool IsPlain => !Add && Before is null;

    /// <summary>
    /// Formats the answer to a question or an alarm for the agent. Without an id, the answer refers to the device's current state.
    /// </summary>
    /// <param name="by">The name of the person who answers; null for none.</param>
    public string TextOf(string? id, string name, string? by) => Completed(id is null ? [] : new() { ["id"] = id }, name, by);

    /// <summary>Formats the label of a period for the agent.</summary>
    public string TextOf(DateTimeOffset from, DateTimeOffset to, string name, string? by) =>
        Completed(new() { ["from"] = TextOf(from), ["to"] = TextOf(to) }, name, by);

    private static string TextOf(DateTimeOffset time) => time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture);

    // "add", "before" and "by" are written only if they are set.
    private string Completed(JsonObject answer, string name, string? by)
    {
        answer["class"] = name;
        if (Add)
        {
            answer["add"] = true;
        }

        if (Before is not null)
        {
            answer["before"] = Before;
        }

        if (by is not null)
        {
            answer["by"] = by;
        }

        return answer.ToJsonString();
    }
}
