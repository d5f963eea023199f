using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Reference.Tests;

/// <summary>A type is public only if users need it.</summary>
public class PublicTypeTests
{
    // What the code at an extension point calls, although no guide and no signature names it.
    private static readonly Type[][] s_ofExtensions =
    [
        [typeof(FunctionTags), typeof(Programs), typeof(Codecs)], // roles
        [typeof(Seeds), typeof(PortableRandom), typeof(BatchOrder), typeof(FrozenTensors), typeof(SampleLosses)], // engines that train
        [typeof(Scoring), typeof(ScoreCounter), typeof(ClassCounter), typeof(NumberCounter)], // engines that score
        [typeof(HelperDirectory)], // the guide to Canoe shows it without its name
    ];

    private static readonly HashSet<Type> s_all = [.. ApiPages.AllTypes];

    [Fact]
    public void A_guide_a_sample_or_an_extension_point_needs_each_public_type()
    {
        var needed = NeededTypes.From([.. ApiPages.ForUsers, .. s_ofExtensions.SelectMany(static types => types)], s_all);

        string[] others = [.. s_all.Except(needed).Select(static type => $"{type.FullName}").Order(StringComparer.Ordinal)];
        Assert.True(others is [], $"Show these in a guide, or make them internal:\n{string.Join('\n', others)}");
    }

    [Fact]
    public void A_type_brings_its_signatures_its_heirs_and_its_extension_methods()
    {
        var needed = NeededTypes.From([typeof(RoleCatalog)], s_all);

        Assert.Superset(
            new HashSet<Type> { typeof(RoleContext), typeof(WorkerPlan), typeof(IChannel), typeof(PeerJoined), typeof(IRobustRule) },
            needed
        );
        Assert.DoesNotContain(typeof(FlameEdgeClient), needed);
    }
}
