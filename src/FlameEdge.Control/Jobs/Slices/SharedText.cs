using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>The job text that all slices of a job share. Of datasets that differ only in name and labels, it keeps the first.</summary>
/// <param name="Text">The job file without the datasets that were left out.</param>
/// <param name="Likes">For each dataset that was left out, the one in the text that has the same settings.</param>
internal sealed record SharedText(JsonElement Text, IReadOnlyDictionary<string, string> Likes)
{
    // An entry with any other key names files or gateways, so it stays in the text.
    private static readonly string[] s_plainKeys = ["name", "description", "labels", "holdOut", "standardize"];

    /// <summary>Shortens a job's text. Returns null if the result is not a valid job.</summary>
    /// <remarks>A topology that lists its groups may need a dataset in each of them.</remarks>
    public static SharedText? Of(JsonElement text, JobSpec job) =>
        Shorten(text, job, keepsGroups: false) ?? Shorten(text, job, keepsGroups: true);

    private static SharedText? Shorten(JsonElement text, JobSpec job, bool keepsGroups)
    {
        if (!text.TryGetProperty("datasets", out var entries) || entries.ValueKind != JsonValueKind.Array)
        {
            return null;
        }

        var likes = LikesOf(entries, job, keepsGroups);
        var root = JsonObject.Create(text)!; // The text has a property, so it is an object and this is not null.
        root["datasets"] = new JsonArray([
            .. entries
                .EnumerateArray()
                .Where(entry => !likes.ContainsKey(NameOf(entry)))
                .Select(static entry => JsonNode.Parse(entry.GetRawText())),
        ]);
        foreach (var role in (root["topology"]?["roles"] as JsonArray)?.OfType<JsonObject>() ?? [])
        {
            RemoveFromRole(role["datasets"], likes);
        }

        // The reader refuses a quorum above the number of workers, so the slice carries the real one.
        if (job.Rounds.Quorum is not null && root["rounds"] is JsonObject rounds)
        {
            rounds["quorum"] = 1;
        }

        var shortened = JsonSerializer.SerializeToElement(root, FleetJson.Default.JsonObject);
        return JobText.Read(shortened, new()) is null ? null : new(shortened, likes);
    }

    private static Dictionary<string, string> LikesOf(JsonElement entries, JobSpec job, bool keepsGroups)
    {
        var uses = (
            from role in job.Graph.Roles
            from learned in role.DatasetGroups
            from id in learned.Value
            select (Name: id.Value, Use: (role.Name, keepsGroups ? learned.Key : GroupName.Default))
        ).ToLookup(static one => one.Name, static one => one.Use, StringComparer.Ordinal);
        var named = entries.EnumerateArray().Select(ScaleOf).Append(job.Evaluation?.Value).ToHashSet(StringComparer.Ordinal);
        var firsts = new Dictionary<string, string>(StringComparer.Ordinal);
        var likes = new Dictionary<string, string>(StringComparer.Ordinal);
        var kept = new HashSet<(string Settings, (RoleName, GroupName) Use)>();
        foreach (var entry in entries.EnumerateArray().Where(entry => IsPlain(entry) && uses.Contains(NameOf(entry))))
        {
            var name = NameOf(entry);
            var settings = SettingsOf(entry);
            var count = kept.Count;
            kept.UnionWith(uses[name].Select(use => (settings, use)));
            firsts.TryAdd(settings, name);
            if (kept.Count == count && !named.Contains(name))
            {
                likes[name] = firsts[settings];
            }
        }

        return likes;
    }

    // A role names its datasets in a list, or in one list for each group.
    private static void RemoveFromRole(JsonNode? names, Dictionary<string, string> likes)
    {
        if (names is JsonArray list)
        {
            list.RemoveAll(IsLeftOut);
        }
        else if (names is JsonObject groups)
        {
            foreach (var (group, members) in groups.ToList())
            {
                RemoveFromRole(members, likes);
                if (members is JsonArray { Count: 0 } || IsLeftOut(members))
                {
                    groups.Remove(group);
                }
            }
        }

        bool IsLeftOut(JsonNode? name) => name is JsonValue && likes.ContainsKey(name.ToString());
    }

    private static bool IsPlain(JsonElement entry) =>
        entry.ValueKind != JsonValueKind.Object || entry.EnumerateObject().All(static key => s_plainKeys.Contains(key.Name));

    private static string NameOf(JsonElement entry) => (ValueOf(entry, "name") ?? entry).ToString();

    private static string SettingsOf(JsonElement entry) =>
        $"{ValueOf(entry, "holdOut")?.GetRawText()} {ValueOf(entry, "standardize")?.GetRawText()}";

    // The entry whose scale this one shares.
    private static string? ScaleOf(JsonElement entry) =>
        ValueOf(entry, "standardize") is { } standardize ? ValueOf(standardize, "like")?.ToString() : null;

    private static JsonElement? ValueOf(JsonElement parent, string key) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(key, out var value) ? value : null;
}
