namespace FlameEdge.Collaborative.Packets;

/// <summary>A helper's packet, with specialists for one or more classes and their origin.</summary>
internal sealed record KnowledgePacket
{
    /// <summary>The default lifetime of knowledge, in seconds.</summary>
    public const int Day = 24 * 3600;

    /// <summary>A short hash of the helper's parameters at the time of extraction.</summary>
    public required ulong ModelHash { get; init; }

    /// <summary>Short hash of the parameters that the helper's network started from.</summary>
    public required uint Lineage { get; init; }

    /// <summary>Identifies the specialists' input: 0 for raw samples, otherwise the short hash of the frozen backbone.</summary>
    public ushort Cut { get; init; }

    /// <summary>Hash of features, their order, shape and normalisation; must equal the target's.</summary>
    public required ulong InputContract { get; init; }

    /// <summary>Values of a sample that the specialists take, after averaging.</summary>
    public required int Inputs { get; init; }

    /// <summary>Edge of the squares over which an image is averaged first; 1 for none.</summary>
    public int AveragingFactor { get; init; } = 1;

    /// <summary>The time of extraction, in milliseconds since 1970 by the helper's clock.</summary>
    public required long CreatedMilliseconds { get; init; }

    /// <summary>The number of seconds after its creation at which the packet expires.</summary>
    public int LifetimeSeconds { get; init; } = Day;

    /// <summary>The classes, at least one, each once.</summary>
    public required IReadOnlyList<ClassKnowledge> Classes { get; init; }

    /// <summary>The front whose outputs the classes read; null if they read samples. <see cref="Inputs"/> is then its width.</summary>
    internal Patch? Patch { get; init; }

    /// <summary>The time after which the packet must not be installed.</summary>
    public DateTimeOffset Expires => DateTimeOffset.FromUnixTimeMilliseconds(CreatedMilliseconds).AddSeconds(LifetimeSeconds);

    /// <summary>The expiry at the receiver: at most a week after the arrival, whatever the sender's clock and lifetime are.</summary>
    internal DateTimeOffset ExpiresAfter(DateTimeOffset arrival)
    {
        var latest = arrival.AddSeconds(7 * Day);
        return Expires < latest ? Expires : latest;
    }
}
