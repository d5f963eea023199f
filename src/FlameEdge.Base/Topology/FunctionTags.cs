namespace FlameEdge.Topology;

/// <summary>What a role does on a channel.</summary>
public static class FunctionTags
{
    /// <summary>Lower side: receive the model.</summary>
    public const string Fetch = "fetch";

    /// <summary>Lower side: send an update.</summary>
    public const string Upload = "upload";

    /// <summary>Upper side: send the model.</summary>
    public const string Distribute = "distribute";

    /// <summary>Upper side: collect updates.</summary>
    public const string Aggregate = "aggregate";

    /// <summary>Among peers: sum updates around a ring.</summary>
    public const string RingAllReduce = "ring_allreduce";

    /// <summary>Any worker communicates with a coordinator.</summary>
    public const string Coordinate = "coordinate";

    /// <summary>A coordinator communicates with the top aggregator.</summary>
    public const string CoordinateWithTop = "coordinateWithTopAgg";

    /// <summary>A coordinator communicates with the middle aggregators.</summary>
    public const string CoordinateWithMiddle = "coordinateWithMidAgg";

    /// <summary>A coordinator communicates with trainers.</summary>
    public const string CoordinateWithTrainer = "coordinateWithTrainer";

    /// <summary>A site announces its knowledge to a directory, or to the other sites if there is no directory.</summary>
    public const string Announce = "announce";

    /// <summary>A directory receives the announcements of sites.</summary>
    public const string Collect = "collect";

    /// <summary>A site requests a list of helpers from a directory.</summary>
    public const string Ask = "ask";

    /// <summary>A directory ranks helpers.</summary>
    public const string Rank = "rank";

    /// <summary>Sites request knowledge from each other, and send it.</summary>
    public const string Exchange = "exchange";

    /// <summary>All valid tags: the constants of this class, and the further tags of Flame's modes.</summary>
    public static IReadOnlySet<string> Known { get; } =
        new HashSet<string>(StringComparer.Ordinal)
        {
            Fetch,
            Upload,
            Distribute,
            Aggregate,
            RingAllReduce,
            Coordinate,
            Announce,
            Collect,
            Ask,
            Rank,
            Exchange,
            CoordinateWithTop,
            CoordinateWithMiddle,
            CoordinateWithTrainer,
            "coordinateWithLeafAgg",
            "uploadDatasetSize",
            "getDatasetSize",
            "uploadBias",
            "fetchBias",
            "aggregateBias",
            "distributeBias",
        };
}
