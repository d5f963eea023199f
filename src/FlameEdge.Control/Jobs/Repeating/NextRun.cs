using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The next run of a job: a new generation with the same text, which starts from the model in use.</summary>
internal static class NextRun
{
    private const string Repeat = "repeat";

    /// <summary>When the next run starts; null if the job is running, does not repeat, was stopped, or has a model on trial.</summary>
    public static DateTimeOffset? TimeOf(JobLife life) =>
        life.FleetSettings.Repeat is { } pause
        && life.Record is { Outcome: not null, Wish: DesiredState.Run, OverSince: { } end, Runs: null or { Trial: null } }
            ? end + pause
            : null;

    /// <summary>Creates the record of the next run.</summary>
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
            LearnsWholeFile = former.LearnsWholeFile,
            ModelFileBytes = former.ModelFileBytes,
            Replaced = former.Replaced,
            Models = former.Models,
            PinnedModels = former.PinnedModels,
            LeftModels = former.LeftModels,
            Runs = RunsAfter(former, former.Text),
        };

    /// <summary>The state that passes from a job's last run to a run with this text; null if the text describes a different job.</summary>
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

    /// <summary>
    /// Removes the keys that only controllers need from a job's text, because agents of the first release reject unknown keys.
    /// </summary>
    public static JsonElement TextForAgents(JsonElement text) =>
        JsonObject.Create(text) is { } job && job["fleet"] is JsonObject fleet && (fleet.Remove(Repeat) | fleet.Remove("canary"))
            ? JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject)
            : text;
}
