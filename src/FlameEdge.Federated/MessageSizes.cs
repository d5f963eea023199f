using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>Decides whether a job's model, updates and checkpoint each fit into one message.</summary>
internal sealed class MessageSizes(JobSpec job, MessageRoute route)
{
    // A checkpoint also holds the records of its rounds.
    private const long ReserveBytes = 16 << 20;
    private const long Megabyte = 1_000_000;

    // An optimizer's vectors are counted on a model of this length. Its few other values then round to nothing.
    private const int ProbeLength = 1024;

    /// <summary>Checks a job before its model is opened. It allocates nothing of the model's size.</summary>
    /// <param name="values">The number of values that the model learns.</param>
    /// <exception cref="ModelMismatchException">A message would be too large.</exception>
    public void Require(long values)
    {
        var probe = ParameterLayout.Of([("probe", [ProbeLength], ParameterKind.Trainable)]);

        // The state of a user's optimizer is known only where its code is.
        var step = job.Optimizer.Own is null ? new ServerStep(job with { Privacy = null, Robust = null }, probe) : null;
        var travel = values * ((step?.Travel ?? probe).Length / ProbeLength);
        Require(travel, travel, values * ((step?.Kept ?? probe).Length / ProbeLength));
    }

    /// <summary>Checks the job of an aggregator that has opened its model.</summary>
    /// <inheritdoc cref="Require(long)" path="/exception"/>
    public void Require(ServerStep step) => Require(step.Travel.Length, step.Update.Length, step.Kept.Length);

    private void Require(long travel, long update, long kept)
    {
        var channels = job.Graph.Channels.Where(channel => !job.IsInMemory(channel) && CarriesModels(channel)).ToList();
        if (channels.Count == 0)
        {
            return;
        }

        const string Smaller = "freeze more of the model, or make it smaller";
        RequireFit("the model", sizeof(float) * travel, Smaller);

        // If the top aggregator sends changes, it also stores the copy that its workers hold.
        var hasCopy = channels.Exists(channel => channel.DownCodec.IsDelta && IsOfTop(channel));
        if (route.HasCheckpoints)
        {
            RequireFit(
                $"on a fleet, a checkpoint with {job.Optimizer.Kind}{(hasCopy ? " and a delta codec" : "")}",
                sizeof(float) * (kept + (hasCopy ? travel : 0)),
                $"use fedavg{(hasCopy ? " and another codec" : "")}, {Smaller}"
            );
        }

        if (job.SecureAggregation is not null)
        {
            RequireFit("a masked update", sizeof(ulong) * update, Smaller);
        }

        foreach (var codec in channels.Select(static channel => channel.UpCodec).Where(static codec => codec.Own is null).Select(Codecs.Of))
        {
            RequireFit($"an update in codec {codec.Name}", codec.LargestBytesOf((int)update), $"use another codec, {Smaller}");
        }
    }

    private static bool CarriesModels(ChannelSpec channel) =>
        RolesOf(channel).Any(role => channel.Has(role, FunctionTags.Distribute) || channel.Has(role, FunctionTags.RingAllReduce));

    private bool IsOfTop(ChannelSpec channel) =>
        RolesOf(channel)
            .Any(role =>
                channel.Has(role, FunctionTags.Distribute) && !job.Graph.Channels.Any(other => other.Has(role, FunctionTags.Upload))
            );

    private static RoleName[] RolesOf(ChannelSpec channel) => [channel.Pair.First, channel.Pair.Second];

    private void RequireFit(string what, long bytes, string remedy)
    {
        var largest = route.BodyBytes - ReserveBytes;
        if (bytes > largest)
        {
            throw new ModelMismatchException(
                $"{what} has {(bytes + Megabyte - 1) / Megabyte} MB, but one message holds at most {largest / Megabyte} MB; {remedy}"
            );
        }
    }
}
