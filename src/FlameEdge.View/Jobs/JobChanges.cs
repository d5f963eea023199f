namespace FlameEdge.View.Jobs;

/// <summary>What is new in a job.</summary>
/// <param name="IsWhole">True if <paramref name="Rounds"/> are all rounds: those that the page has are out of date.</param>
/// <param name="Rounds">New and changed rounds.</param>
/// <param name="Events">New and changed events.</param>
/// <param name="Help">New and changed requests for help, in a Canoe job.</param>
internal sealed record JobChanges(
    bool IsWhole,
    IReadOnlyList<RoundRow> Rounds,
    IReadOnlyList<EventRow> Events,
    IReadOnlyList<HelpRow> Help
);
