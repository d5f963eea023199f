using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>Writes the member <c>slice</c> of a job's document.</summary>
/// <param name="job">The whole job.</param>
/// <param name="placed">The workers that have a place, in the order of the plan.</param>
/// <param name="shared">The text that the slices share.</param>
/// <param name="onBoard">Names of datasets on their agents, if the job uses other names.</param>
internal sealed class SliceWriter(JobSpec job, List<WorkerRecord> placed, SharedText shared, Dictionary<string, string>? onBoard)
{
    /// <summary>The JSON for the workers at these positions.</summary>
    public byte[] Write(int[] places)
    {
        List<SlicePart> parts = [];
        foreach (var worker in places.Select(place => placed[place]))
        {
            var like = worker.Dataset is { } dataset ? shared.Likes.GetValueOrDefault(dataset) : null;
            if (parts is not [.., var last] || last.Like != like || !last.Groups.SequenceEqual(worker.Groups))
            {
                parts.Add(new(worker.Groups, []) { Like = like });
            }

            var nameOnDevice = worker.Dataset is null ? null : onBoard?.GetValueOrDefault(worker.Dataset);
            parts[^1].Workers.Add([.. new[] { worker.Id, worker.Agent, worker.Dataset, nameOnDevice }.OfType<string>()]);
        }

        return FleetJson.Write(new(parts) { Quorum = job.Rounds.Quorum }, SliceJson.Default.JobSlice);
    }
}
