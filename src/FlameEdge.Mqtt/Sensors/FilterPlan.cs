using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>Divides filters among connections so that no two filters of one connection overlap.</summary>
/// <remarks>A broker may send a copy for each matching subscription. Only MQTT 5 can mark the copies, and not at every broker.</remarks>
internal static class FilterPlan
{
    /// <summary>Divides a dataset's filters into as few parts as it can. The messages of one part keep their order.</summary>
    /// <param name="keepsTopics">True to subscribe to a single topic even if a filter covers it, for its retained message.</param>
    public static List<string[]> PartsOf(IReadOnlyList<string> filters, bool keepsTopics)
    {
        List<string[]> parts = [];
        foreach (var filter in filters.Distinct().OrderBy(IsCovered))
        {
            if (IsCovered(filter) && !(keepsTopics && TopicFilter.IsTopic(filter)))
            {
                continue;
            }

            if (parts.FindIndex(part => Fit([filter], part)) is >= 0 and var at)
            {
                parts[at] = [.. parts[at], filter];
            }
            else
            {
                parts.Add([filter]);
            }
        }

        return parts;

        bool IsCovered(string filter) => filters.Any(other => other != filter && TopicFilter.Covers(other, filter));
    }

    /// <summary>True if the filters can join those of a connection. Equal filters share one subscription.</summary>
    public static bool Fit(IEnumerable<string> added, IEnumerable<string> present) =>
        !added.Any(one => present.Any(other => one != other && TopicFilter.Overlap(one, other)));
}
