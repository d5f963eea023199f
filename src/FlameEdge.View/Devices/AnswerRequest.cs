using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Channels;

namespace FlameEdge.View.Devices;

/// <summary>What people add to an answer.</summary>
internal abstract record AnswerRequest
{
    /// <summary>True if the dataset gets the class in case it lacks it.</summary>
    public bool Add { get; init; }

    /// <summary>The class of an equally long time before; null for none.</summary>
    public string? Before { get; init; }

    /// <summary>True if there is nothing to add.</summary>
    public bool IsPlain => !Add && Before is null;

    /// <summary>The answer to a question or an alarm, as agents read it. Without an id it is about the present.</summary>
    public string TextOf(string? id, string name) => Completed(id is null ? [] : new() { ["id"] = id }, name);

    /// <summary>The answer about a time, as agents read it.</summary>
    public string TextOf(DateTimeOffset from, DateTimeOffset to, string name) =>
        Completed(new() { ["from"] = TextOf(from), ["to"] = TextOf(to) }, name);

    private static string TextOf(DateTimeOffset time) => time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture);

    // Released agents refuse keys that they do not know, so these two appear only if they have an effect.
    private string Completed(JsonObject answer, string name)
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

        return answer.ToJsonString();
    }
}
