using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Lists the features that a job uses, each with the traits that it needs and breaks. A conflict is reported at the feature that is listed
/// first.
/// </summary>
internal static class JobFeatures
{
    private const Traits Judging = Traits.OwnUpdates | Traits.ReadableUpdates;

    /// <summary>Lists the features of the job.</summary>
    /// <param name="isToRun">False for a job that is only expanded. Replicas then cause no conflicts.</param>
    public static IReadOnlyList<FeatureTraits> Of(GraphIndex graph, bool isToRun) =>
        [
            .. Samplers(graph),
            .. graph.Channels.Where(static channel => channel.SelectorSpec.Kind != SelectorSpec.All).Select(Selector),
            .. graph.Channels.SelectMany(Codecs),
            .. Optimizers(graph),
            .. graph
                .Roles.Where(static role => role.Program?.Value == Programs.AsynchronousAggregator)
                .Select(role => Asynchronous(graph, role)),
            .. Rings(graph),
            .. Coordinators(graph),
            .. isToRun ? ReplicaChecks.Shared(graph).SelectMany(static shared => Replicas(shared.Role, shared.Below, shared.Above)) : [],
            .. OfTheJob(graph),
        ];

    private static IEnumerable<FeatureTraits> Samplers(GraphIndex graph) =>
        graph.Job.Sampler is { } sampler
            ?
            [
                new($"sampler: {sampler.Kind}", graph.Job.SamplerNode ?? graph.Job.Root, Judging | Traits.KnownLosses, Traits.SameRows),
                new(
                    $"sampler: {sampler.Kind}",
                    graph.Job.SamplerNode ?? graph.Job.Root,
                    Traits.CommonRounds,
                    Traits.None,
                    OfLearners(graph)
                ),
            ]
            : [];

    private static List<ChannelDraft> OfLearners(GraphIndex graph) =>
        [.. graph.Roles.Where(static role => role.IsDataConsumer).SelectMany(graph.ChannelsOf).Distinct()];

    private static FeatureTraits Selector(ChannelDraft channel) =>
        new(
            $"{channel}: selector: {channel.SelectorSpec.Kind}",
            channel.Selector?.Node ?? channel.Name.Node,
            Traits.CommonRounds
                | channel.SelectorSpec.Kind switch
                {
                    SelectorSpec.Oort or SelectorSpec.PowerOfChoice => Traits.KnownLosses,
                    SelectorSpec.Poisson => Traits.AllDrawn,
                    _ => Traits.None,
                },
            Traits.LastModel | Traits.SameMembers | Traits.OneChooser,
            [channel]
        );

    private static IEnumerable<FeatureTraits> Codecs(ChannelDraft channel)
    {
        if (channel.UpCodec != CodecSpec.Plain)
        {
            var isLossy = channel.UpCodec.TopShare is not null || channel.UpCodec.Values == ValueKind.Sign;
            yield return new(
                $"{channel}: codec '{channel.UpCodec}' upwards",
                channel.Name.Node,
                Traits.None,
                Traits.UncodedUpdates | (isLossy ? Traits.AllValues : Traits.None),
                [channel]
            );
        }

        if (channel.DownCodec.IsDelta)
        {
            yield return new($"{channel}: codec 'delta'", channel.Name.Node, Traits.LastModel, Traits.None, [channel]);
        }
    }

    private static IEnumerable<FeatureTraits> Optimizers(GraphIndex graph)
    {
        var kind = graph.Job.OptimizerSpec.Kind;
        var at = graph.Job.Optimizer?.Node ?? graph.Job.Root;
        (Traits Needs, Traits Breaks)? traits = kind switch
        {
            OptimizerSpec.FedDyn => (Traits.CommonRounds | Traits.SharedTensors | Traits.SameRows, Traits.SilentClients),
            OptimizerSpec.Scaffold => (
                Traits.CommonRounds | Traits.SharedTensors | Traits.SameRows,
                Traits.SilentClients | Traits.PlainUpdates
            ),
            OptimizerSpec.FedNova => (Traits.CommonRounds | Traits.SharedTensors, Traits.SilentClients | Traits.PlainUpdates),
            OptimizerSpec.FedGft => (
                Traits.CommonRounds | Traits.SameRows | Traits.AllValues | Traits.Classes,
                Traits.SilentClients | Traits.PlainUpdates
            ),
            _ => null,
        };
        return traits is var (needs, breaks) ? [new($"optimizer: {kind}", at, needs, breaks)] : [];
    }

    private static FeatureTraits Asynchronous(GraphIndex graph, RoleDraft role) =>
        new(
            $"{role} with the program {Programs.AsynchronousAggregator}",
            role.Name.Node,
            Traits.None,
            Traits.CommonRounds | Traits.LastModel,
            graph.ChannelsOf(role)
        );

    // If there is an aggregator above a ring, the ring's sum is sent to it as one update.
    private static IEnumerable<FeatureTraits> Rings(GraphIndex graph)
    {
        foreach (
            var ring in graph.Channels.Where(static channel =>
                channel.FunctionTags?.Any(static entry => entry.Tags.Any(static tag => tag.Value == FunctionTags.RingAllReduce)) == true
            )
        )
        {
            var name = $"the ring on {ring}";
            yield return new(name, ring.Name.Node, Traits.SilentClients, Traits.OwnUpdates);
            if (
                ring.Pair is [var member, ..]
                && graph.Role(member.Value) is { } role
                && graph.ChannelsOf(role).Where(channel => channel != ring).ToList() is { Count: > 0 } above
            )
            {
                yield return new(name, ring.Name.Node, Traits.CommonRounds | Traits.OneChooser, Traits.None, above);
            }
        }
    }

    private static IEnumerable<FeatureTraits> Coordinators(GraphIndex graph)
    {
        var coordinated = graph.Roles.Where(role => graph.TagsOf(role).Contains(FunctionTags.Coordinate)).ToList();
        return coordinated.Count == 0
            ? []
            :
            [
                new(
                    "the coordinator",
                    coordinated[0].Name.Node,
                    Traits.OneChooser,
                    Traits.LastModel | Traits.SameMembers,
                    [.. coordinated.SelectMany(graph.ChannelsOf).Distinct()]
                ),
            ];
    }

    private static IEnumerable<FeatureTraits> Replicas(RoleDraft role, ChannelDraft below, ChannelDraft above) =>
        [
            new($"{role} with replicas", role.Name.Node, Traits.OneChooser, Traits.None, [below, above]),
            new($"{role} with replicas", role.Name.Node, Traits.None, Traits.LastModel | Traits.SameMembers, [below]),
        ];

    private static IEnumerable<FeatureTraits> OfTheJob(GraphIndex graph)
    {
        var job = graph.Job;
        if (job.Robust is { } robust)
        {
            yield return new($"robust: {robust.Kind}", At("robust"), Judging | Traits.CommonRounds | Traits.PlainUpdates, Traits.PlainMean);
        }

        if (job.Privacy is { } privacy)
        {
            var isServer = privacy.Kind == PrivacySpec.Server;
            yield return new(
                $"privacy: {{ kind: {privacy.Kind} }}",
                At("privacy"),
                Traits.OwnUpdates
                    | Traits.CommonRounds
                    | Traits.SilentClients
                    | Traits.PlainMean
                    | (isServer ? Traits.ReadableUpdates | Traits.AllValues : Traits.None),
                Traits.KnownLosses
            );
        }

        if (job.SecureAggregation is not null)
        {
            yield return new("secureAggregation", At("secureAggregation"), Traits.OwnUpdates | Traits.CommonRounds, Traits.ReadableUpdates);
            yield return new(
                "secureAggregation",
                At("secureAggregation"),
                Traits.SameMembers | Traits.UncodedUpdates,
                Traits.None,
                OfLearners(graph)
            );
        }

        if (job.Personal is { } personal)
        {
            yield return new(
                $"personal: {personal.Kind}",
                At("personal"),
                Traits.OwnUpdates | (personal.Kind == PersonalSpec.Ditto ? Traits.SameRows : Traits.None),
                personal.Kind == PersonalSpec.FedPer ? Traits.SharedTensors : Traits.None
            );
        }

        if (job.Rounds.Eager)
        {
            yield return new("rounds.eager", At("rounds"), Traits.CommonRounds, Traits.SameMembers | Traits.AllDrawn);
        }

        if (job.Training.PredictsNumbers)
        {
            yield return new(job.Training.PredictKey, At("predict"), Traits.None, Traits.Classes);
        }

        if (job.Model is { IsTrees: true })
        {
            yield return TreeChecks.TraitsAt(At("model"));
        }

        if (job.Model is { IsSolved: true })
        {
            yield return SolvedChecks.TraitsAt(At("model"), job.Training.Predicts);
        }

        SpecNode At(string key) => (job.Root as SpecMapping)?[key] ?? job.Root;
    }
}
