using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology.Checks;

/// <summary>A feature that a job asks for, with what it needs of the job and what it breaks.</summary>
/// <param name="Name">What messages call it: <c>robust: median</c>.</param>
/// <param name="At">Where it is written.</param>
/// <param name="Needs">What must hold.</param>
/// <param name="Breaks">What no longer holds.</param>
/// <param name="On">The channels it is about; null for the whole job.</param>
internal sealed record Stand(string Name, SpecNode At, Traits Needs, Traits Breaks, IReadOnlyList<ChannelDraft>? On = null)
{
    /// <summary>What a job can have in its place, for the message of a conflict; null if there is nothing.</summary>
    public string? Alternative { get; init; }
}
