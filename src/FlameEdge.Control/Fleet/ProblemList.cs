using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>
/// The fleet's problems, as the active controller sees them. The list is current only while that controller's life sign is
/// <c>online</c> and has the same session.
/// </summary>
internal sealed record ProblemList
{
    /// <summary>The topic of the list. Only controllers may write to it.</summary>
    public static BulletinTopic Topic { get; } = new(null, new(BulletinTopic.WholeFleet), BulletinKind.Problems);

    /// <summary>Name of the controller.</summary>
    public required string Controller { get; init; }

    /// <summary>Its epoch.</summary>
    public required long Epoch { get; init; }

    /// <summary>Random name of its run.</summary>
    public required string Session { get; init; }

    /// <summary>Counts the lists of this run, from 1.</summary>
    public required long Revision { get; init; }

    /// <summary>Number of all problems, also of those that are not listed.</summary>
    public required int Count { get; init; }

    /// <summary>At most 50 problems, the oldest first. If there are more, each kind gets an equal share.</summary>
    public required IReadOnlyList<FleetProblem> Problems { get; init; }

    /// <summary>Number of the problems that are not listed, by kind. Missing if all are listed.</summary>
    public IReadOnlyDictionary<string, int>? More { get; init; }
}
