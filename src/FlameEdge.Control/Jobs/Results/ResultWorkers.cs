using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Finds the results of a run in its graph: each top aggregator has one, and so has each ring without a server.</summary>
internal sealed class ResultWorkers(JobRecord record, WorkerPlaces places)
{
    private (JobReading Reading, List<WorkerRecord> Workers)? _fitted;
    private List<(ResultRecord Result, List<WorkerRecord> Tops)> _all = [];
    private Dictionary<string, ResultRecord> _byWorker = [];

    /// <summary>The results of the present run, each with its top workers. A Canoe job has none.</summary>
    public IReadOnlyList<(ResultRecord Result, List<WorkerRecord> Tops)> All
    {
        get
        {
            Fit();
            return _all;
        }
    }

    /// <summary>A warning for each group that this run has had, and that has lost all its datasets.</summary>
    public IEnumerable<string> LeftGroups() =>
        from result in record.Results.Except(All.Select(static one => one.Result))
        where IsGroupOfRun(result)
        select $"the group {result.Group} gets no new version, because all its datasets have left the run";

    /// <summary>The result of a top worker; null for other workers.</summary>
    public ResultRecord? Of(string worker)
    {
        Fit();
        return _byWorker.GetValueOrDefault(worker);
    }

    /// <summary>True for a member that has joined a ring after its end. Its reports are not about the ring's model.</summary>
    public bool HasBegunAfterEnd(WorkerRecord top) =>
        Of(top.Id)?.Run.Last is { } last
        && record.Workers.Find(worker => worker.Id == last.Worker) is { Phase: WorkPhase.Done } ended
        && ended.DoneSince < top.BeganAt;

    /// <summary>Stores which agents have the data of each group. An agent that has missed this run stays in its former group.</summary>
    public void NoteAgents()
    {
        if (places.Reading.Job is not { } job || All.All(static one => one.Result.Group is null))
        {
            return;
        }

        var plan = new JobPlan(job, [.. record.Workers.Select(static worker => worker.ToPlan())]);
        var agents = record
            .Workers.Where(static worker => worker.Dataset is not null)
            .ToDictionary(static one => one.Id, static one => one.Agent);
        var present = agents.Values.ToHashSet();
        record.Results.ForEach(result => result.Agents?.RemoveWhere(present.Contains));
        foreach (var (result, tops) in All.Where(static one => one.Result.Group is not null))
        {
            var members = tops.SelectMany(top => plan.Experiment(top.ToPlan()));
            result.Agents = [.. result.Agents ?? [], .. members.Select(member => agents.GetValueOrDefault(member.Value)).OfType<string>()];
        }
    }

    private static ChannelSpec ChannelOf(JobSpec job, WorkerRecord top) =>
        job.Graph.Channels.First(channel =>
            channel.Has(top.Role, FunctionTags.Distribute) || channel.Has(top.Role, FunctionTags.RingAllReduce)
        );

    private static string? GroupOf(JobSpec job, WorkerRecord top, bool namesRole)
    {
        var group = top.Groups.GetValueOrDefault(ChannelOf(job, top).Name.Value);
        return namesRole ? $"{top.Role}/{group}"
            : group == GroupName.Default.Value ? null
            : group;
    }

    private bool IsGroupOfRun(ResultRecord result) => result.Group is not null && result.Serial == record.Serial;

    // Both objects are replaced when the job's workers change.
    private void Fit()
    {
        if (_fitted == (places.Reading, record.Workers) || places.Reading.Job is not { } job)
        {
            return;
        }

        _fitted = (places.Reading, record.Workers);
        var tops = record.Workers.FindAll(places.Reading.IsTop);
        var namesRole = tops.Exists(top => top.Role != tops[0].Role);
        var groups = tops.GroupBy(top => GroupOf(job, top, namesRole)).ToList();
        if (job.Fleet.Repeat is not null && groups is [var only] && record.Results is [var continued])
        {
            continued.Group = only.Key; // A repeating job has one result, whatever its graph calls it.
        }

        var known = record.Results.ToLookup(static result => result.Group);
        _all = groups.ConvertAll(group => (known[group.Key].FirstOrDefault() ?? new() { Group = group.Key }, group.ToList()));
        _byWorker = _all.SelectMany(static one => one.Tops, static (one, top) => (top.Id, one.Result)).ToDictionary();
        foreach (var (result, workers) in _all)
        {
            result.Name = workers[0].Id;
            result.Label = ChannelOf(job, workers[0]).GroupLabel;
            result.Serial = record.Serial;
        }

        record.Results =
        [
            .. _all.Select(static one => one.Result).Union(record.Results.Where(result => IsGroupOfRun(result) || result.Content().Any())),
        ];
    }
}
