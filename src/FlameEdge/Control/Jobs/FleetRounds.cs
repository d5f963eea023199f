using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Settings of <c>rounds</c> for devices that come and go, where a job does not name its own.</summary>
internal static class FleetRounds
{
    // More than half: one broken device does not stop nine, and two halves of a split network cannot both go on.
    private const string Quorum = "51%";

    // It bounds the wait for slow devices that are there.
    private const string Deadline = "10m";

    // A week: a device that is away is no fault.
    private const string Patience = "168h";

    /// <summary>The job's text with them.</summary>
    public static JsonElement AddTo(JsonElement text, JobSpec job)
    {
        // Sites that borrow from each other bound their requests by these.
        if (
            job.Graph.Channels.Any(channel => channel.FunctionTags.Values.Any(tags => tags.Contains(FunctionTags.Exchange)))
            || JsonObject.Create(text) is not { } changed
        )
        {
            return text;
        }

        if (changed["rounds"] is not JsonObject rounds)
        {
            changed["rounds"] = rounds = [];
        }

        if (!NeedsAll(job))
        {
            rounds.TryAdd("quorum", Quorum);
        }

        rounds.TryAdd("deadline", Deadline);
        rounds.TryAdd("patience", Patience);
        return JsonSerializer.SerializeToElement(changed, FleetJson.Default.JsonObject);
    }

    // Here a lower quorum would end rounds that wait for nobody's fault, or weaken the protection.
    private static bool NeedsAll(JobSpec job) => job.Rounds.Eager || job.Sampler is not null || job.SecureAggregation is not null;
}
