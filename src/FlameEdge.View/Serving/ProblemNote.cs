using FlameEdge.Control.Fleet;

namespace FlameEdge.View.Serving;

/// <summary>The fleet's problems for the page.</summary>
/// <param name="Rows">The listed problems.</param>
/// <param name="Count">The number of all problems.</param>
/// <param name="Doubt">What the page cannot see; null if the list is current.</param>
internal sealed record ProblemNote(IReadOnlyList<ProblemNote.Row> Rows, int Count, string? Doubt)
{
    public static ProblemNote None { get; } = new([], 0, null);

    public static ProblemNote Of(ProblemReport report) =>
        report is { Count: 0, Doubt: null } ? None : new([.. report.Problems.Select(RowOf)], report.Count, report.Doubt);

    private static Row RowOf(FleetProblem problem) => new(problem.Subject, problem.Text, problem.Job, problem.Agent, problem.Since);

    /// <summary>One problem.</summary>
    internal sealed record Row(string Subject, string Text, string? Job, string? Agent, DateTimeOffset? Since);
}
