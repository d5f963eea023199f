using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Texts;

/// <summary>Defaults of <c>rounds</c> for a fleet whose agents may go offline. They apply if a job does not set its own values.</summary>
internal static class FleetRounds
{
    // More than half, so that one broken agent does not stop the rest, and two halves of a split network cannot both continue.
    private const string Quorum = "51%";

    // Limits the wait for agents that are online but slow.
    private const int DeadlineMinutes = 10;

    // A week, because it is normal for an agent to be offline.
    private const string Patience = "168h";

    /// <summary>Adds these defaults to the job's text.</summary>
    /// <param name="maxRounds">A limit for the number of rounds; null for none.</param>
    public static JsonElement AddTo(JsonElement text, JobSpec job, int? maxRounds = null)
    {
        // Canoe sites use these settings as limits for their requests, so they get no defaults here.
        if (HasSites(job) || JsonObject.Create(text) is not { } changed)
        {
            return text;
        }

        if (changed["rounds"] is not JsonObject rounds)
        {
            changed["rounds"] = rounds = [];
        }

        if (job.Rounds.Count > maxRounds)
        {
            rounds["count"] = maxRounds;
        }

        if (!NeedsAll(job))
        {
            rounds.TryAdd("quorum", Quorum);
        }

        if (rounds.Remove(EarlyStopKey.Name))
        {
            rounds[EarlyStopKey.Sent] = job.Rounds.EarlyStop;
        }

        // A learning method with a longer default keeps it.
        if (job.Method.DefaultDeadline <= TimeSpan.FromMinutes(DeadlineMinutes))
        {
            rounds.TryAdd("deadline", $"{DeadlineMinutes}m");
        }

        rounds.TryAdd("patience", Patience);
        return JsonSerializer.SerializeToElement(changed, FleetJson.Default.JsonObject);
    }

    /// <summary>True for a Canoe job.</summary>
    public static bool HasSites(JobSpec job) =>
        job.Graph.Channels.Any(channel => channel.FunctionTags.Values.Any(tags => tags.Contains(FunctionTags.Exchange)));

    // In these jobs a lower quorum would end healthy rounds early, or weaken the protection.
    private static bool NeedsAll(JobSpec job) => job.Rounds.Eager || job.Sampler is not null || job.SecureAggregation is not null;
}
