using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>The parts of a large job's record that are stored as content, by their SHA-256.</summary>
/// <param name="Workers">Pages of <see cref="JobRecord.Workers"/>, in order; empty if the record holds them.</param>
/// <param name="Joined">Pages of <see cref="JobRecord.Joined"/>, in order; empty if the record holds them.</param>
/// <param name="Text">The job's text; null if the record holds it.</param>
internal sealed record JobPages(IReadOnlyList<string> Workers, IReadOnlyList<string> Joined, string? Text)
{
    public IEnumerable<string> Hashes() => Workers.Concat(Joined).Concat(Text is null ? [] : [Text]);
}
