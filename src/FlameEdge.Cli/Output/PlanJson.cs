using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Output;

/// <summary>Output about a plan that several verbs share.</summary>
internal static class PlanJson
{
    /// <summary>Writes the number of workers of each role, sorted by role name: <c>"countsPerRole": { "trainer": 4 }</c>.</summary>
    public static void WriteCounts(Utf8JsonWriter json, JobPlan plan)
    {
        json.WriteStartObject("countsPerRole");
        foreach (var role in ByName(plan))
        {
            json.WriteNumber(role.Name.Value, Expansion.CountOf(role));
        }

        json.WriteEndObject();
    }

    /// <summary>The number of workers of each role as text, sorted by role name: "1 aggregator, 4 trainer".</summary>
    public static string CountsText(JobPlan plan) =>
        string.Join(", ", ByName(plan).Select(role => $"{Expansion.CountOf(role)} {role.Name}"));

    private static IEnumerable<RoleSpec> ByName(JobPlan plan) =>
        plan.Job.Graph.Roles.OrderBy(role => role.Name.Value, StringComparer.Ordinal);
}
