using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>The topics of a dataset that its key <c>only</c> leaves.</summary>
internal sealed class TopicScope(TelemetrySettings settings)
{
    /// <summary>The maximum number of filters in <c>only</c>. Each may become a subscription.</summary>
    public const int MaxFilters = 256;

    /// <summary>The filters for readings that the agent subscribes to; empty if it reads nothing of the dataset.</summary>
    public string[] Filters => field ??= settings.Only is { } only ? Common(only) : [.. Own];

    /// <summary>The value of <c>only</c>.</summary>
    public IReadOnlyList<string>? Only => settings.Only;

    public bool IsEmpty => settings.Only is not null && Filters.Length == 0;

    private IEnumerable<string> Own => settings.Topics.Values.Prepend(settings.Filter).Where(static filter => filter.Length > 0);

    /// <summary>True if these filters match all topics of the dataset.</summary>
    public bool IsWithin(IReadOnlyList<string> filters) => Own.All(own => filters.Any(wide => Covers(wide, own)));

    /// <summary>True if the device's name proves that the agent still reads all its topics.</summary>
    /// <param name="before">The <see cref="Only"/> under which it was watched; null for all topics of the dataset.</param>
    public bool Keeps(string device, IReadOnlyList<string>? before) =>
        (before is null ? Own : Common(before))
            .Select(filter => Common(filter, TopicsOf(device)))
            .All(topics => topics is null || Array.Exists(Filters, filter => Covers(filter, topics)));

    private static bool Covers(string wide, string filter) => TopicFilter.Covers(Accepted(wide), filter);

    // A dataset's filter has a wildcard in place of an empty first level.
    private static string Accepted(string filter) => filter.StartsWith('/') ? $"+{filter}" : filter;

    // The filter for the topics that both match; null if there are none.
    private static string? Common(string one, string other)
    {
        var (left, right) = (one.Split('/'), other.Split('/'));
        List<string> levels = [];
        for (var at = 0; at < Math.Max(left.Length, right.Length); at++)
        {
            var (first, second) = (left.ElementAtOrDefault(at), right.ElementAtOrDefault(at));
            if (first == "#" || second == "#")
            {
                return string.Join('/', levels.Concat((first == "#" ? right : left).Skip(at)));
            }

            if (first is null || second is null || (first != second && first != "+" && second != "+"))
            {
                return null;
            }

            levels.Add(first == "+" ? second : first);
        }

        return string.Join('/', levels);
    }

    private string[] Common(IReadOnlyList<string> only) =>
        [
            .. Own.SelectMany(own => Widest([.. only.Select(filter => Common(own, Accepted(filter))).OfType<string>()]))
                .Distinct(StringComparer.Ordinal),
        ];

    // A broker may send a message once for each filter that matches it.
    private static List<string> Widest(List<string> filters) =>
        filters.FindAll(filter => !filters.Exists(other => other != filter && Covers(other, filter)));

    private string TopicsOf(string device)
    {
        // Sparkplug names a sender by its group, node and device.
        var places = settings is { Format: "sparkplug", DeviceLevels: [] } ? [1, 3, 4] : settings.DeviceLevels;
        var names = places.Zip(device.Split('/')).ToDictionary();
        var levels = Enumerable.Range(0, names.Keys.DefaultIfEmpty(-1).Max() + 1).Select(at => names.GetValueOrDefault(at, "+"));
        return string.Join('/', levels.Append("#"));
    }
}
