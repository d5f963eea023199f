using System.Text.Json.Nodes;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Telemetry;

namespace FlameEdge.Cli.Watching;

/// <summary>Limits the datasets of an earlier start to the filters of this one.</summary>
internal static class WatchFilters
{
    /// <summary>Changes the settings, unless there is no filter. Returns a line for each dataset that is limited.</summary>
    public static List<string> Apply(GatewayFile file, IReadOnlyList<string> filters)
    {
        if (filters.Count > 0)
        {
            file.Try(() => file.Change(settings => DatasetItem.AllIn(settings).ForEach(dataset => Limit(dataset, filters))));
        }

        return
        [
            .. from dataset in file.Read().Settings.Telemetry.Sources
            where dataset.Only is not null
            let scope = new TopicScope(dataset)
            select scope.IsEmpty
                ? $"{dataset.Name} is outside the filters, and is not watched here."
                : $"{dataset.Name} is limited to {string.Join(", ", scope.Filters)}. Its other devices are not watched here.",
        ];
    }

    public static void Limit(DatasetItem dataset, IReadOnlyList<string> filters)
    {
        if (filters.Count == 0 || new TopicScope(dataset.Settings).IsWithin(filters))
        {
            dataset.Telemetry.Remove("only");
        }
        else
        {
            dataset.Telemetry["only"] = new JsonArray([.. filters.Select(static filter => (JsonNode?)filter)]);
        }
    }
}
