using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Checks whether enough workers are online for a job's next round.</summary>
internal sealed class QuorumCheck
{
    private const string WaysOut =
        "The job continues when they are back. If a gateway does not come back: "
        + "flame-edge fleet forget or fleet replace, a lower rounds.quorum, or job stop";
    private readonly JobSpec _job;
    private readonly ILookup<(string Channel, string Group, RoleName Role), WorkerRecord> _members;

    // Many aggregators may share a group.
    private readonly Dictionary<(ChannelName Channel, string Group, RoleName Role), (int Here, int All)> _counts = [];

    private QuorumCheck(JobRecord record, JobSpec job)
    {
        _job = job;
        _members = record
            .Workers.Where(worker => worker.Agent is not null)
            .SelectMany(worker => worker.Groups, (worker, group) => (Key: (group.Key, group.Value, worker.Role), Worker: worker))
            .ToLookup(entry => entry.Key, entry => entry.Worker);
    }

    /// <summary>A message that names what the next round lacks; null if the round can start.</summary>
    public static string? Shortage(JobRecord record, JobReading reading)
    {
        if (reading.Job is not { } job || record.Workers.TrueForAll(worker => worker.MissingWhy is null))
        {
            return null;
        }

        var attendance = new QuorumCheck(record, job);
        return record.Workers.Where(reading.IsTop).Select(attendance.ShortageAt).FirstOrDefault(found => found is not null);
    }

    // Checks the whole tree below the top aggregator. A middle aggregator counts as missing if its group is too small.
    private string? ShortageAt(WorkerRecord top)
    {
        if (Lower(top).FirstOrDefault() is not { } below)
        {
            return null;
        }

        if (top.MissingWhy is not null && top.Role != below.Role)
        {
            return $"{top.Id} is missing";
        }

        var (here, all) = Count(below);
        var needed = NeededOf(below, all);
        return here >= needed
            ? null
            : $"{here} of {all} {below.Role}s are online, {needed} {(needed == 1 ? "is" : "are")} needed. {WaysOut}";
    }

    private bool IsPresent(WorkerRecord worker) =>
        worker.MissingWhy is null && Lower(worker).All(below => below.Role == worker.Role || IsEnough(below));

    private bool IsEnough(Below below)
    {
        var (here, all) = Count(below);
        return here >= NeededOf(below, all);
    }

    private (int Here, int All) Count(Below below)
    {
        var key = (below.Channel.Name, below.Group, below.Role);
        return _counts.TryGetValue(key, out var known) ? known : _counts[key] = CountAnew(below);
    }

    // A ring sends one update, so its members count as one.
    private (int Here, int All) CountAnew(Below below)
    {
        var all = _members[(below.Channel.Name.Value, below.Group, below.Role)].ToList();
        var ring =
            below.Above == below.Role
                ? null
                : _job.Graph.Channels.FirstOrDefault(channel => channel.Has(below.Role, FunctionTags.RingAllReduce));
        return ring is null
            ? (all.Count(IsPresent), all.Count)
            : (
                all.Where(IsPresent).Select(worker => worker.Groups.GetValueOrDefault(ring.Name.Value)).Distinct().Count(),
                all.Select(worker => worker.Groups.GetValueOrDefault(ring.Name.Value)).Distinct().Count()
            );
    }

    private int NeededOf(Below below, int all) =>
        _job.Graph.Roles.First(role => role.Name == below.Above).Program == Programs.AsynchronousAggregator
            ? Math.Min(1, all)
            : _job.Rounds.QuorumOf(
                below.Channel.Selector is { Kind: not SelectorSpec.All, Count: > 0 and var count } ? Math.Min(count, all) : all
            );

    private IEnumerable<Below> Lower(WorkerRecord worker) =>
        _job
            .Graph.Channels.Where(channel =>
                worker.Groups.ContainsKey(channel.Name.Value)
                && (channel.Has(worker.Role, FunctionTags.Distribute) || channel.Has(worker.Role, FunctionTags.RingAllReduce))
            )
            .Select(channel => new Below(channel, worker.Groups[channel.Name.Value], channel.OtherThan(worker.Role), worker.Role));

    private sealed record Below(ChannelSpec Channel, string Group, RoleName Role, RoleName Above);
}
