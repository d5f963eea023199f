namespace FlameEdge.Collaborative.Directory;

/// <summary>A site's request for help. It goes to the directory first, and then to the chosen helper.</summary>
public sealed record KnowledgeRequest
{
    /// <summary>The number that the asking site gives the request; 0 if none is needed.</summary>
    public uint Number { get; init; }

    /// <summary>The name of the asking site.</summary>
    public required string Target { get; init; }

    /// <summary>Classes asked for; empty when a whole model is wanted.</summary>
    public required IReadOnlyList<ClassDemand> Classes { get; init; }

    /// <summary>True if the site wants the whole model, because all its classes have drifted.</summary>
    public bool WantsModel { get; init; }

    /// <summary>True if the target takes relative specialists, and prefers them.</summary>
    internal bool IsRelative { get; init; }

    /// <summary>True if the target has learned its last batch, and asks for classes that it has not met.</summary>
    internal bool IsAhead { get; init; }

    /// <summary>True if the target wants the offsets of class means.</summary>
    internal bool TakesOffsets { get; init; }

    /// <summary>The target's number of labelled rows for each label id. It is used to compare the target with helpers.</summary>
    public required IReadOnlyDictionary<ulong, double> Counts { get; init; }

    /// <summary>Hash of features, their order, shape and normalisation.</summary>
    public required ulong InputContract { get; init; }

    /// <summary>The lineage of the target's network. A helper sends deltas only if it has the same lineage.</summary>
    public required uint Lineage { get; init; }

    /// <summary>Edge of the squares over which specialists shall average images.</summary>
    public int AveragingFactor { get; init; } = 1;

    /// <summary>The size limit for the weights of one class, in bytes.</summary>
    public int BudgetBytes { get; init; } = 64 << 10;

    /// <summary>Sites that have been asked already, or are not wanted.</summary>
    public IReadOnlyList<string> Excluded { get; init; } = [];
}

/// <summary>A class asked for.</summary>
/// <param name="LabelId">Hash of the label's name.</param>
/// <param name="Weight">The priority of the class, above 0: the number of its recent rows.</param>
public sealed record ClassDemand(ulong LabelId, double Weight)
{
    /// <summary>
    /// The hash of the target's specialist for this class as it was sent (<see cref="Packets.SentKnowledge.HashOf"/>), or 0 for none. Its
    /// helper may answer with a refresh.
    /// </summary>
    public ulong Held { get; init; }
}
