using System.ComponentModel;
using System.Reflection;
using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Cli.Reading;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Hosting;
using FlameEdge.Live;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Reference.Tests;

/// <summary>Editors offer the public types that users need, and no others.</summary>
public class HiddenTypeTests
{
    private const string Mark = "[EditorBrowsable(EditorBrowsableState.Never)]";

    // What the code at an extension point calls or implements, although no guide and no signature names it.
    private static readonly Type[][] s_ofExtensions =
    [
        [typeof(FunctionTags), typeof(Programs), typeof(Codecs), typeof(Durations), typeof(ByteSizes)], // roles
        [typeof(Seeds), typeof(PortableRandom), typeof(BatchOrder), typeof(FrozenTensors), typeof(SampleLosses)], // engines that train
        [typeof(Scoring), typeof(ScoreCounter), typeof(ClassCounter), typeof(NumberCounter)], // engines that score
        [typeof(MessageLimits), typeof(IMeteredChannel), typeof(IPlacedChannel)], // backends of channels
        [typeof(JobSource), typeof(YamlSpecReader), typeof(JsonSpecReader)], // readers of jobs
        [typeof(FleetJson), typeof(NoticeJson), typeof(LiveJson)], // readers of a fleet's messages
    ];

    private static readonly HashSet<Type> s_all = [.. ApiPages.AllTypes];
    private static readonly HashSet<Type> s_needed = NeededTypes.From(
        [.. ApiPages.ForUsers, .. s_ofExtensions.SelectMany(static types => types)],
        s_all
    );

    [Fact]
    public void No_type_is_hidden_that_a_guide_a_sample_or_an_extension_point_needs() =>
        AssertNone(s_needed.Where(static type => IsHidden(type) && !type.IsDefined(typeof(ObsoleteAttribute))), $"Remove {Mark} from");

    [Fact]
    public void Every_other_public_type_is_hidden() =>
        AssertNone(
            s_all.Except(s_needed).Where(static type => !IsHidden(type)),
            $"Show these in a guide, make them internal, or add {Mark}"
        );

    [Fact]
    public void A_type_brings_its_signatures_its_heirs_and_its_extension_methods()
    {
        var needed = NeededTypes.From([typeof(RoleCatalog)], s_all);

        Assert.Superset(
            new HashSet<Type> { typeof(RoleContext), typeof(WorkerPlan), typeof(IChannel), typeof(PeerJoined), typeof(IRobustRule) },
            needed
        );
        Assert.DoesNotContain(typeof(Exchange), needed);
    }

    private static bool IsHidden(Type type) =>
        type.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    private static void AssertNone(IEnumerable<Type> types, string advice)
    {
        string[] names = [.. types.Select(static type => $"{type.FullName}").Order(StringComparer.Ordinal)];
        Assert.True(names is [], $"{advice}:\n{string.Join('\n', names)}");
    }
}
