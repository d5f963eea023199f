using FlameEdge.Diagnostics;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The texts that name nodes whose birth is missing.</summary>
internal static class MissedBirths
{
    // The names are part of the agent's birth message, whose size is limited.
    private const int LongestList = 120;

    /// <summary>What the owner can do, without a full stop.</summary>
    /// <param name="isAsking">True if the agent asks for rebirths.</param>
    public static string Remedy(bool isAsking) =>
        isAsking
            ? "The agent asks for a rebirth. If none comes, check its right to write NCMD (topology acl --rebirth)"
            : "Send the command 'Node Control/Rebirth', or let the agent send it: set 'rebirth' to true, or use watch --rebirth";

    /// <summary>The dataset's fault for <c>doctor</c>; null if no node is unread or in doubt.</summary>
    public static string? FaultOf(SparkplugSenders senders, bool isAsking)
    {
        var nodes = senders.InNeed.ToLookup(static sender => sender.Need, static sender => sender.Topic);
        var text = Sentence("unread", nodes[BirthNeed.Unread]) + Sentence("in doubt", nodes[BirthNeed.InDoubt]);
        return text.Length == 0 ? null : text + Remedy(isAsking);
    }

    /// <summary>The first nodes by name, and how many more there are; empty for none.</summary>
    public static string Names(IEnumerable<SparkplugTopic> topics)
    {
        var names = topics
            .Select(static topic => ReceivedText.Key(topic.NodeName))
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
        var room = LongestList;
        var shown = names.TakeWhile((name, index) => (room -= name.Length) >= 0 || index == 0).Count();
        return ShortList.Of(names, shown);
    }

    private static string Sentence(string state, IEnumerable<SparkplugTopic> topics) =>
        Names(topics) is { Length: > 0 } names ? $"Sparkplug nodes {state}: {names}. " : string.Empty;
}
