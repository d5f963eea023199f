using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Models.Declared;
using FlameEdge.Models.Loops;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>A preview of where a job's workers would run. Making it changes nothing.</summary>
/// <param name="Workers">Every worker with its agent, or why it has none.</param>
/// <param name="RoundBytes">
/// Bytes through the broker in a round in which all workers are counted, without resends. Null if the model's size depends on the data.
/// </param>
internal sealed record FleetPlan(IReadOnlyList<PlannedWorker> Workers, long? RoundBytes)
{
    // The header of a round's settings or of an update, with its packet header.
    private const int HeadBytes = 400;

    /// <summary>Places the job's workers on an idle fleet.</summary>
    public static FleetPlan Of(JobPlan plan, IReadOnlyList<PlacementOffer> fleet)
    {
        var placer = new Placer(plan.Job, fleet);
        var planned = new Dictionary<WorkerId, PlannedWorker>();
        foreach (var worker in plan.Workers.OrderBy(worker => worker.Dataset is null))
        {
            var choice = placer.Choose(worker);
            planned[worker.Id] = new(worker, choice.Agent, choice.Why) { Outside = choice.Agent is null ? null : choice.Outside };
            if (choice.Agent is { } agent)
            {
                var needs = placer.NeedsOf(worker.Role);
                placer.Load(agent, offer =>
                    offer with
                    {
                        Workers = offer.Workers + 1,
                        MemoryTaken = offer.MemoryTaken + (needs.Role.Needs.MemoryBytes ?? 0),
                        MemoryOfJob = offer.MemoryOfJob + needs.LeastMemory,
                        StorageTaken = offer.StorageTaken + (needs.Role.Needs.StorageBytes ?? 0),
                    }
                );
            }
        }

        return new([.. plan.Workers.Select(worker => planned[worker.Id])], BytesOf(plan));
    }

    private static long? BytesOf(JobPlan plan)
    {
        if (LengthOf(plan.Job.Model) is not { } length)
        {
            return null;
        }

        return plan
            .Job.Graph.Channels.Where(channel => (channel.Backend ?? plan.Job.Backend) == "mqtt")
            .Sum(channel => RingOf(plan, channel.Pair.First) == channel ? RingBytes(channel) : TreeBytes(channel));

        // The model is published once per group and delivered to each member. Each update is published once and delivered once. A ring
        // counts as one member.
        long TreeBytes(ChannelSpec channel)
        {
            var links = plan
                .Workers.Where(worker => channel.Has(worker.Role, FunctionTags.Upload) && worker.Groups.ContainsKey(channel.Name))
                .Select(worker => RingOf(plan, worker.Role) is { } ring ? $"ring {worker.Groups[ring.Name]}" : worker.Id.Value)
                .Distinct(StringComparer.Ordinal)
                .Count();
            return (BytesIn(channel.DownCodec) * (links + channel.Groups.Count)) + (BytesIn(channel.UpCodec) * 2L * links);
        }

        // Each of n members sends 2 (n - 1) parts of a sum, each 1/n of the model. Below an aggregator, all members but one also receive
        // the model. Each message counts twice: sent and delivered.
        long RingBytes(ChannelSpec channel)
        {
            var handed = plan.Job.Graph.Channels.Any(other => other.Has(channel.Pair.First, FunctionTags.Fetch))
                ? 2 * BytesIn(CodecSpec.Plain)
                : 0;
            return plan
                .Workers.Where(worker => worker.Groups.ContainsKey(channel.Name))
                .GroupBy(worker => worker.Groups[channel.Name])
                .Sum(group => (group.Count() - 1L) * ((4L * sizeof(float) * length) + (4L * group.Count() * HeadBytes) + handed));
        }

        // A codec that this program does not have counts as uncompressed.
        long BytesIn(CodecSpec codec) =>
            Codecs.Of(codec.Own is { Create: null } ? codec with { Own = null } : codec).LargestBytesOf(length) + HeadBytes;
    }

    private static int? LengthOf(ModelSpec? model)
    {
        using var own = model is { IsOnlyWeights: true } && File.Exists(model.Path) ? OwnModel.Open(model) : null;
        return model is { Input: { } input, Classes: { } classes } && DeclaredModel.IsDeclared(model)
            ? DeclaredModel.Of(model, input, classes).Layout.Length
            : own?.Layout.Length;
    }

    private static ChannelSpec? RingOf(JobPlan plan, RoleName role) =>
        plan.Job.Graph.Channels.FirstOrDefault(channel => channel.Has(role, FunctionTags.RingAllReduce));
}

/// <summary>A worker and the agent it would run on.</summary>
/// <param name="Worker">The worker.</param>
/// <param name="Agent">Its agent; null if no agent can run it.</param>
/// <param name="Why">Why no agent can run it.</param>
internal sealed record PlannedWorker(WorkerPlan Worker, string? Agent, string? Why)
{
    /// <inheritdoc cref="PlacementChoice.Outside"/>
    internal string? Outside { get; init; }
}
