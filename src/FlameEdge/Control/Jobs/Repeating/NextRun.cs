using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The next run of a job: a new generation with the same text, which starts from the model in use.</summary>
internal static class NextRun
{
    private const string Repeat = "repeat";

    /// <summary>When it starts; null where the job runs, does not repeat, was stopped, or has a model on trial.</summary>
    public static DateTimeOffset? TimeOf(JobLife life) =>
        life.Terms.Repeat is { } pause
        && life.Record is { Outcome: not null, Wish: DesiredState.Run, OverSince: { } end, Runs: null or { Trial: null } }
            ? end + pause
            : null;

    /// <summary>The job as it is remembered from its start.</summary>
    public static JobRecord Of(JobRecord former, string generation, Moment now) =>
        new()
        {
            Job = former.Job,
            Generation = generation,
            Request = former.Request,
            Text = former.Text,
            Files = former.Files,
            Submitted = now.World,
            IsByDevice = true,
            Replaced = former.Replaced,
            Models = former.Models,
            PinnedModels = former.PinnedModels,
            LeftModels = former.LeftModels,
            Runs = RunsAfter(former, former.Text),
        };

    /// <summary>What goes from a job's last run to one with this text; null where that is another job.</summary>
    public static JobRuns? RunsAfter(JobRecord? former, JsonElement text) =>
        former?.Runs is not { } runs || JobText.Differences(former.Text, text).Count > 0
            ? null
            : new()
            {
                Count = runs.Count + 1,
                Start =
                    (JsonObject.Create(text)?["fleet"] as JsonObject)?.ContainsKey(Repeat) == true ? runs.Accepted.FirstOrDefault() : null,
                Accepted = runs.Accepted,
                Trial = runs.Trial,
                Last = runs.Last,
                Refused = runs.Refused,
            };

    /// <summary>A job's text without what only controllers need to know: agents of the first release refuse keys that they do not know.</summary>
    public static JsonElement TextForAgents(JsonElement text) =>
        JsonObject.Create(text) is { } job && job["fleet"] is JsonObject fleet && (fleet.Remove(Repeat) | fleet.Remove("canary"))
            ? JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject)
            : text;
}
