using FlameEdge.Channels;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Judges whether an agent has room for one more worker of a role.</summary>
/// <param name="Needs">What the role needs.</param>
/// <param name="TaskBytes">The bytes that the worker adds to the agent's task.</param>
internal readonly record struct OfferJudge(RoleNeeds Needs, int TaskBytes)
{
    /// <summary>One sentence for each need that the agent does not meet. More load never removes one.</summary>
    public List<string> Shortfalls(PlacementOffer offer)
    {
        if (offer.Refusal is { } refusal)
        {
            return [refusal];
        }

        var birth = offer.Birth;
        if (birth.Protocol != Protocol.Number)
        {
            return [$"upgrade {Protocol.OlderOf("the agent", birth.Protocol, "the controller")}: different releases do not train together"];
        }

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

        if (!offer.HasRoom || offer.TaskBytesLeft < TaskBytes)
        {
            found.Add($"task: with another worker, the agent's task would exceed {BulletinTopic.MaximumRetainedBytes} bytes");
        }

        return found;
    }
}
