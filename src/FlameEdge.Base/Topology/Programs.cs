namespace FlameEdge.Topology;

/// <summary>The names of the built-in programs, and the choice of a program for a role.</summary>
public static class Programs
{
    /// <summary>Fetches the model, learns from its dataset, uploads the update.</summary>
    public const string Trainer = "trainer";

    /// <summary>Distributes the model and aggregates updates: the top of a tree.</summary>
    public const string Aggregator = "aggregator";

    /// <summary>A top aggregator that does not wait for its workers. A role must request it with <c>program</c>.</summary>
    public const string AsynchronousAggregator = "asynchronous-aggregator";

    /// <summary>Acts as an aggregator for the workers below it, and as a trainer for the aggregator above it.</summary>
    public const string MiddleAggregator = "middle-aggregator";

    /// <summary>Assigns trainers to middle aggregators.</summary>
    public const string Coordinator = "coordinator";

    /// <summary>Learns from its dataset and sums changes with its peers around a ring, without an aggregator.</summary>
    public const string RingTrainer = "ring-trainer";

    /// <summary>Sums changes with its group around a ring. The ring's leader sends the sum to an aggregator.</summary>
    public const string HybridTrainer = "hybrid-trainer";

    /// <summary>A Canoe site. It learns from its own stream, requests help when its data change, and helps other sites.</summary>
    public const string Site = "site";

    /// <summary>Records the knowledge of each site, and ranks helpers.</summary>
    public const string Directory = "directory";

    /// <summary>The names of all built-in programs.</summary>
    public static IReadOnlySet<string> BuiltIn { get; } =
        new HashSet<string>(StringComparer.Ordinal)
        {
            Trainer,
            Aggregator,
            AsynchronousAggregator,
            MiddleAggregator,
            Coordinator,
            RingTrainer,
            HybridTrainer,
            Site,
            Directory,
        };

    /// <summary>The keys that a built-in program reads from its role's settings, in addition to the training keys.</summary>
    public static IReadOnlyList<string> SettingsOf(string? program) =>
        program switch
        {
            AsynchronousAggregator => ["buffer", "maxStaleness", "concurrency"],
            Coordinator => ["stragglerFactor", "longestBackOff", "every"],
            _ => [],
        };

    /// <summary>The program that fits exactly these function tags.</summary>
    /// <remarks>
    /// Trainers and aggregators follow a coordinator if they have a channel to one. A role with further tags never gets a built-in program,
    /// which would leave part of its work undone. It gets a name of its own, such as <c>special-trainer</c>.
    /// </remarks>
    public static string ThatFits(RoleName role, IEnumerable<string> functionTags)
    {
        // Unknown tags are the user's own, and do not rule out a program.
        var tags = functionTags.Where(FunctionTags.Known.Contains).ToHashSet(StringComparer.Ordinal);
        if (
            tags.SetEquals([FunctionTags.Announce, FunctionTags.Exchange])
            || tags.SetEquals([FunctionTags.Announce, FunctionTags.Ask, FunctionTags.Exchange])
        )
        {
            return Site;
        }

        if (tags.SetEquals([FunctionTags.Collect, FunctionTags.Rank]))
        {
            return Directory;
        }

        if (tags.SetEquals([FunctionTags.CoordinateWithTop, FunctionTags.CoordinateWithMiddle, FunctionTags.CoordinateWithTrainer]))
        {
            return Coordinator;
        }

        if (tags.SetEquals([FunctionTags.RingAllReduce]))
        {
            return RingTrainer;
        }

        if (tags.SetEquals([FunctionTags.RingAllReduce, FunctionTags.Fetch, FunctionTags.Upload]))
        {
            return HybridTrainer;
        }

        var isLower = tags.Remove(FunctionTags.Fetch) & tags.Remove(FunctionTags.Upload);
        var isUpper = tags.Remove(FunctionTags.Distribute) & tags.Remove(FunctionTags.Aggregate);
        var core = (isLower, isUpper) switch
        {
            (true, true) => MiddleAggregator,
            (true, false) => Trainer,
            (false, true) => Aggregator,
            _ => null,
        };
        if (core is not null && (tags.Count == 0 || tags.SetEquals([FunctionTags.Coordinate])))
        {
            return core;
        }

        var kind =
            tags.Contains(FunctionTags.Coordinate) ? "coordinated"
            : tags.Contains(FunctionTags.RingAllReduce) ? (core is null ? "ring" : "hybrid")
            : "special";
        return BuiltIn.Contains(role.Value) ? $"{kind}-{role.Value}" : role.Value;
    }
}
