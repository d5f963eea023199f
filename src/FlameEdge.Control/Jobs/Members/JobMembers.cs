using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>Tracks the datasets and agents of a job. When they change, it reads the job again and adjusts the job's workers.</summary>
internal sealed class JobMembers(JobRecord record, IReadOnlyList<string> patterns, WorkerPlaces places, List<JobEvent> events)
{
    private string? _leftOut;

    // With this flag the job is read again only once, even if many agents are retired together.
    private bool _hasLostData;

    /// <summary>Names the datasets that match a pattern and do not take part, and the agents that the groups wait for.</summary>
    public string? Warning => _leftOut ?? places.Reading.Warning;

    /// <summary>Follows the datasets that the fleet has on board.</summary>
    public void Follow(FleetView fleet)
    {
        if ((patterns.Count > 0 && HasNewData(fleet)) || _hasLostData)
        {
            ReadAgain();
        }

        if (places.Reading.Unlabelled is { } job && HasNewLabels(job, fleet))
        {
            ReadAgain();
        }

        if (places.HasChanged)
        {
            FitWorkers();
        }
    }

    /// <summary>Follows a change of the job's text or members.</summary>
    public void Refresh()
    {
        ReadAgain();
        FitWorkers();
    }

    /// <summary>Removes a retired agent. Its workers move to other agents, and data that no other agent has leaves the job.</summary>
    public void Retire(string agent, FleetView fleet)
    {
        var workers = record.Workers.Where(worker => worker.Agent == agent).ToList();
        record.UsedNames.AddRange(record.Joined.Where(dataset => dataset.Agent == agent).Select(dataset => dataset.Id));
        record.AbsentDatasets.RemoveAll(dataset => dataset.Agent == agent);
        record.AbsentWorkers.RemoveAll(worker => worker.Agent == agent);
        var removed = record.Joined.RemoveAll(dataset => dataset.Agent == agent);
        removed += record.OnBoard.RemoveAll(dataset =>
            workers.Exists(worker => worker.Dataset == dataset.Name) && !fleet.Holders(dataset.Name).Any(other => other.Name != agent)
        );
        _hasLostData |= removed > 0;
        foreach (var worker in workers)
        {
            worker.Refused[agent] = "it was retired";
            places.Unplace(worker);
        }
    }

    /// <summary>
    /// Moves the workers of a former agent to its replacement. The replacement's datasets take the place of the former ones, unless they
    /// have already joined the job.
    /// </summary>
    public void Replace(string former, string agent, FleetView fleet, Moment now)
    {
        var own = record.Joined.Where(dataset => dataset.Agent == agent).Select(dataset => dataset.Name).ToHashSet(StringComparer.Ordinal);
        bool IsDoubled(JoinedDataset dataset) => dataset.Agent == former && own.Contains(dataset.Name);
        record.UsedNames.AddRange(record.Joined.Where(IsDoubled).Select(dataset => dataset.Id));
        record.Joined =
        [
            .. record
                .Joined.Where(dataset => !IsDoubled(dataset))
                .Select(dataset => dataset.Agent == former ? dataset with { Agent = agent, LeavesAfter = null } : dataset),
        ];
        record.AbsentDatasets = record.AbsentDatasets.ConvertAll(one => one.Agent == former ? one with { Agent = agent } : one);
        record.AbsentWorkers = record.AbsentWorkers.ConvertAll(one => one.Agent == former ? one with { Agent = agent } : one);
        record.Replaced[former] = agent;
        record.Replaced.Remove(agent);
        Refresh();
        foreach (var worker in record.Workers.Where(worker => worker.Agent == former))
        {
            events.Add(Event("move", worker, $"{agent} replaces {former}") with { To = agent, Attempt = worker.Attempt + 1 });
            worker.RetryAt = null;
            worker.IsLeaving = false;
            places.Begin(worker, agent, fleet, now);
        }
    }

    private void ReadAgain()
    {
        places.Reading = new(record, patterns);
        places.HasChanged = true;
        _hasLostData = false;
    }

    private bool HasNewData(FleetView fleet)
    {
        if (!record.IsByDevice)
        {
            var onBoard = OnBoard.Changed(record, patterns, fleet);
            record.OnBoard = onBoard ?? record.OnBoard;
            return onBoard is not null;
        }

        (var joined, _leftOut) = BoardMembers.Of(record, patterns, fleet);
        if (joined.SequenceEqual(record.Joined))
        {
            return false;
        }

        record.AbsentDatasets =
        [
            .. record.AbsentDatasets.Concat(record.Joined).ExceptBy(joined.Select(static one => one.Id), static one => one.Id),
        ];
        record.UsedNames = [.. record.UsedNames.Union(record.AbsentDatasets.Select(static dataset => dataset.Id))];
        record.Joined = joined;
        return true;
    }

    private bool HasNewLabels(JobSpec job, FleetView fleet)
    {
        var labels = new GroupLabels(record.Text, new(record.Text)).Collect(job, agent => fleet.Find(agent)?.Birth, record.InheritedLabels);
        record.InheritedLabels = labels ?? record.InheritedLabels;
        return labels is not null;
    }

    private void FitWorkers()
    {
        if (places.Reading.Job is not { } job)
        {
            return;
        }

        foreach (var gone in JobTable.Fit(record, job))
        {
            events.Add(Event("leave", gone, $"its dataset '{gone.Dataset}' has left the job"));
        }
    }

    private JobEvent Event(string what, WorkerRecord worker, string why) =>
        new()
        {
            Event = what,
            Generation = record.Generation,
            Worker = worker.Id,
            From = worker.Agent,
            Why = why,
        };
}
