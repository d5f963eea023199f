using FlameEdge.Channels;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Judges whether an agent has room for one more worker of a role.</summary>
/// <param name="Needs">What the role needs.</param>
/// <param name="TaskBytes">The bytes that the worker adds to the agent's task.</param>
internal readonly record struct OfferJudge(RoleNeeds Needs, int TaskBytes)
{
    /// <summary>A further word that the agent must list under <c>supports</c>; null for none.</summary>
    public string? Wanted { get; init; }

    /// <summary>One sentence for each need that the agent does not meet. More load never removes one.</summary>
    public List<string> Shortfalls(PlacementOffer offer)
    {
        if (offer.Refusal is { } refusal)
        {
            return [refusal];
        }

        var birth = offer.Birth;
        var limits = offer.Birth.Limits;
        var left = limits with
        {
            MemoryBytes = Fitness.MemoryOf(birth) - offer.MemoryTaken,
            StorageBytes = (limits.StorageBytes ?? birth.Hardware.FreeStorageBytes) - offer.StorageTaken,
        };
        var found = Fitness.Shortfalls(Needs, birth with { Limits = left }, Fitness.MemoryOf(birth) - offer.MemoryOfJob);
        if (limits.Workers <= offer.Workers)
        {
            found.Add($"workers: has {offer.Workers}, at most {limits.Workers}");
        }

        foreach (var support in Needs.Supports.Append(Wanted).OfType<string>().Except(birth.Supports, StringComparer.Ordinal))
        {
            var known = birth.Supports.Count > 0 ? string.Join(" and ", birth.Supports) : "nothing";
            found.Add($"upgrade the agent: supports: needs {support}, has {known}");
        }

        if (!offer.HasRoom || offer.TaskBytesLeft < TaskBytes)
        {
            found.Add($"task: with another worker, the agent's task would exceed {BulletinTopic.MaximumRetainedBytes} bytes");
        }

        return found;
    }
}
