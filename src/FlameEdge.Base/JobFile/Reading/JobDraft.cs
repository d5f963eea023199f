using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>A name, with the node of the job file in which it was written.</summary>
internal sealed record LocatedName(string Value, SpecNode Node)
{
    public static LocatedName Of(SpecScalar scalar) => new(scalar.Text, scalar);
}

/// <summary>
/// A job that is bound to types, but whose names are not yet resolved. Both file formats produce a draft, so both get the same checks.
/// </summary>
internal sealed class JobDraft
{
    public required SpecNode Root { get; init; }

    public required Vocabulary Words { get; init; }

    /// <summary>The program's custom kinds.</summary>
    public KindCatalog Kinds { get; init; } = new();

    public required string Title { get; init; }

    public JobId Name { get; init; }

    public List<RoleDraft> Roles { get; } = [];

    public List<ChannelDraft> Channels { get; } = [];

    public Dictionary<DatasetId, DatasetSpec> Datasets { get; init; } = [];

    public LocatedName? Evaluation { get; init; }

    /// <summary>The optimizer's name, if the author wrote one.</summary>
    public LocatedName? Optimizer { get; init; }

    public OptimizerSpec OptimizerSpec { get; init; } = new();

    public RobustSpec? Robust { get; init; }

    public PrivacySpec? Privacy { get; init; }

    public SecureAggregationSpec? SecureAggregation { get; init; }

    public PersonalSpec? Personal { get; init; }

    public SamplerSpec? Sampler { get; init; }

    /// <summary>The sampler's node in the file.</summary>
    public SpecNode? SamplerNode { get; init; }

    public LocatedName? Backend { get; init; }

    public ModelSpec? Model { get; init; }

    public TrainingSpec Training { get; init; } = new();

    public RoundSpec Rounds { get; init; } = new();

    /// <summary>The quorum's node in the file.</summary>
    public SpecNode? QuorumNode { get; init; }

    public FleetSpec Fleet { get; init; } = new();

    public CanoeSpec Canoe { get; init; } = new();

    public ulong Seed { get; init; }

    public bool FavorsRare { get; init; } = true;
}

internal sealed class RoleDraft(LocatedName name)
{
    public LocatedName Name { get; } = name;

    public LocatedName? Program { get; init; }

    public bool IsDataConsumer { get; init; }

    public int Replica { get; init; } = 1;

    /// <summary>The associations; null if they must be derived from the channels.</summary>
    public List<AssociationDraft>? Associations { get; set; }

    /// <summary>The datasets that are listed without groups; null if there is no such list.</summary>
    public IReadOnlyList<LocatedName>? Datasets { get; init; }

    /// <summary>
    /// The datasets by group; null if they must be derived from <see cref="Datasets"/>, or else from all of the job's datasets.
    /// </summary>
    public List<DatasetGroupDraft>? DatasetGroups { get; set; }

    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    public NeedsSpec Needs { get; init; } = new();

    /// <summary>The associations with every channel and group looked up; set by <see cref="Checks.AssociationChecks"/>.</summary>
    public List<ResolvedAssociation> Resolved { get; } = [];

    public override string ToString() => $"role '{Name.Value}'";
}

internal sealed record AssociationDraft(SpecNode Node, IReadOnlyList<(LocatedName Channel, LocatedName Group)> Groups);

internal sealed record DatasetGroupDraft(LocatedName Group, IReadOnlyList<LocatedName> Datasets);

/// <summary>One kind of worker: the group it joins on every channel of its role, and how many there are.</summary>
internal sealed class ResolvedAssociation(SpecNode node, Dictionary<ChannelName, GroupName> groups)
{
    public SpecNode Node { get; } = node;

    public Dictionary<ChannelName, GroupName> Groups { get; } = groups;

    public int WorkerCount { get; set; }

    public bool IsSameAs(ResolvedAssociation other) =>
        Groups.Count == other.Groups.Count && Groups.All(pair => other.Groups.TryGetValue(pair.Key, out var group) && group == pair.Value);
}

internal sealed class ChannelDraft(LocatedName name)
{
    public LocatedName Name { get; } = name;

    public IReadOnlyList<LocatedName> Pair { get; init; } = [];

    public required SpecNode PairNode { get; init; }

    /// <summary>The allowed groups. If <see cref="GroupLabel"/> is set, they are filled from the datasets' tags.</summary>
    public IReadOnlyList<LocatedName> Groups { get; set; } = [];

    /// <summary>The dataset tag whose values are the groups.</summary>
    public LocatedName? GroupLabel { get; init; }

    /// <summary>The function tags by role; null if they follow from the pair's order.</summary>
    public List<(LocatedName Role, IReadOnlyList<LocatedName> Tags)>? FunctionTags { get; set; }

    public LocatedName? Backend { get; init; }

    public CodecSpec UpCodec { get; init; } = CodecSpec.Plain;

    public CodecSpec DownCodec { get; set; } = CodecSpec.Plain;

    /// <summary>True if the author chose <see cref="DownCodec"/>.</summary>
    public bool NamesDownCodec { get; init; }

    public LocatedName? Selector { get; init; }

    public SelectorSpec SelectorSpec { get; init; } = SelectorSpec.Everybody;

    /// <summary>The names of the roles that have a function tag on this channel.</summary>
    public IEnumerable<string> RolesWith(string tag) =>
        (FunctionTags ?? []).Where(entry => entry.Tags.Any(word => word.Value == tag)).Select(entry => entry.Role.Value);

    public override string ToString() => $"channel '{Name.Value}'";
}

/// <summary>The names of backends, optimizers and selectors that a file format knows.</summary>
internal sealed record Vocabulary(
    IReadOnlyCollection<string> Backends,
    IReadOnlyCollection<string> Optimizers,
    IReadOnlyCollection<string> Selectors
)
{
    /// <summary>The names that FlameEdge implements.</summary>
    public static readonly Vocabulary Own = new(
        ["mqtt", "tcp", "memory"],
        [.. AggregationReader.Optimizers.Keys],
        [.. SelectorReader.Kinds.Keys]
    );

    /// <summary>The names that Flame knows. A Flame job can be expanded even if FlameEdge does not implement all of them.</summary>
    public static readonly Vocabulary Flame = new(
        ["mqtt", "p2p", "shm", "local"],
        ["fedavg", "fedadagrad", "fedadam", "fedyogi", "fedbuff", "fedprox", "feddyn", "scaffold", "fedgft"],
        ["all", "default", "random", "fedbuff", "oort"]
    );
}
