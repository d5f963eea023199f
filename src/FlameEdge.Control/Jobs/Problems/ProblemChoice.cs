using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Chooses the problems that fit a retained message.</summary>
internal static class ProblemChoice
{
    /// <summary>The most problems in a list.</summary>
    public const int MaxListed = 50;

    // The rest of the message has the signature, the time, the controller's names and the counts.
    private const int MaxBytes = BulletinTopic.MaximumProblemsBytes - NoticeSignature.MostBytes - NoticeTime.MaxBytes - 600;

    /// <summary>Each kind gets a place before any gets a second, so that a thousand lost gateways do not hide one failed job.</summary>
    /// <param name="open">All problems, the oldest first. The result keeps this order.</param>
    public static List<FleetProblem> Of(IReadOnlyList<FleetProblem> open)
    {
        var bytes = 0;
        var chosen = open.GroupBy(static problem => problem.Kind, StringComparer.Ordinal)
            .SelectMany(static kind => kind.Take(MaxListed).Index())
            .OrderBy(static place => place.Index)
            .Select(static place => place.Item)
            .Take(MaxListed)
            .TakeWhile(problem => (bytes += FleetJson.Write(problem, FleetJson.Default.FleetProblem).Length + 1) <= MaxBytes)
            .ToHashSet(ReferenceEqualityComparer.Instance);
        return [.. open.Where(chosen.Contains)];
    }

    /// <summary>The number of problems that are not listed, by kind; null for none.</summary>
    public static Dictionary<string, int>? Rest(IReadOnlyList<FleetProblem> open, IReadOnlyList<FleetProblem> listed) =>
        open.Count == listed.Count
            ? null
            : open.Except(listed).CountBy(static problem => problem.Kind, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
}
