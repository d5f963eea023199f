namespace FlameEdge.Topology;

/// <summary>The topology: roles, and channels between them.</summary>
public sealed record TopologyGraph
{
    /// <summary>The vertices, in the order of the job file.</summary>
    public required IReadOnlyList<RoleSpec> Roles { get; init; }

    /// <summary>The edges, in the order of the job file.</summary>
    public required IReadOnlyList<ChannelSpec> Channels { get; init; }
}

/// <summary>A role of the topology: what its workers run, and how many there are.</summary>
public sealed record RoleSpec
{
    /// <summary>The role's name.</summary>
    public required RoleName Name { get; init; }

    /// <summary>The program that the role's workers run. If the job names none, it is the one that fits the role's function tags.</summary>
    public required string Program { get; init; }

    /// <summary>
    /// True if the role has one worker for each of its datasets. False if it has <see cref="Replica"/> workers for each association.
    /// </summary>
    public bool IsDataConsumer { get; init; }

    /// <summary>Workers per association; at least 1; only for roles that consume no data.</summary>
    public int Replica { get; init; } = 1;

    /// <summary>
    /// The kinds of worker in the role. Each entry gives the group that such a worker joins on every channel of the role.
    /// </summary>
    public required IReadOnlyList<IReadOnlyDictionary<ChannelName, GroupName>> GroupAssociation { get; init; }

    /// <summary>The datasets of a data consumer, by group label, in the job's order; empty for other roles.</summary>
    public IReadOnlyDictionary<GroupName, IReadOnlyList<DatasetId>> DatasetGroups { get; init; } =
        new Dictionary<GroupName, IReadOnlyList<DatasetId>>();

    /// <summary>The requirements for an agent that runs the role's workers.</summary>
    public NeedsSpec Needs { get; init; } = new();

    /// <summary>
    /// Settings that override the job's for this role's workers, such as <c>learningRate</c>. The values are the texts of scalars.
    /// </summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);
}

/// <summary>A channel of the topology: two roles, or one role twice, exchange messages within groups.</summary>
public sealed record ChannelSpec
{
    /// <summary>The channel's name.</summary>
    public required ChannelName Name { get; init; }

    /// <summary>The two roles that the channel joins. A channel among peers has the same role twice.</summary>
    public required (RoleName First, RoleName Second) Pair { get; init; }

    /// <summary>The allowed groups; only <c>default</c> if the job names none.</summary>
    public required IReadOnlyList<GroupName> Groups { get; init; }

    /// <summary>For each role of the pair the functions it runs over this channel (see <see cref="FunctionTags"/>).</summary>
    public required IReadOnlyDictionary<RoleName, IReadOnlyList<string>> FunctionTags { get; init; }

    /// <summary><c>mqtt</c>, <c>tcp</c> or <c>memory</c>; null for the job's backend.</summary>
    public string? Backend { get; init; }

    /// <summary>The codec for updates that are sent to the aggregating role.</summary>
    public CodecSpec UpCodec { get; init; } = CodecSpec.Plain;

    /// <summary>The codec for models that are sent to the fetching role.</summary>
    public CodecSpec DownCodec { get; init; } = CodecSpec.Plain;

    /// <summary>Chooses the workers of the lower side that take part in a round.</summary>
    public SelectorSpec Selector { get; init; } = SelectorSpec.Everybody;

    /// <summary>The label whose values are the groups; null if the job lists them.</summary>
    internal string? GroupLabel { get; init; }

    /// <summary>The role at the other end of the channel from <paramref name="role"/>.</summary>
    public RoleName OtherThan(RoleName role) => Pair.First == role ? Pair.Second : Pair.First;

    /// <summary>True if <paramref name="role"/> runs the function <paramref name="tag"/> over this channel.</summary>
    public bool Has(RoleName role, string tag) =>
        FunctionTags.TryGetValue(role, out var tags) && tags.Contains(tag, StringComparer.Ordinal);
}
