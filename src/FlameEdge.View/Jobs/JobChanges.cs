namespace FlameEdge.View.Jobs;

/// <summary>The changes in a job since the page's last update.</summary>
/// <param name="IsWhole">True if <paramref name="Rounds"/> has all rounds and replaces those on the page.</param>
/// <param name="Rounds">New and changed rounds.</param>
/// <param name="Events">New and changed events.</param>
/// <param name="Help">New and changed requests for help, in a Canoe job.</param>
internal sealed record JobChanges(
    bool IsWhole,
    IReadOnlyList<RoundRow> Rounds,
    IReadOnlyList<EventRow> Events,
    IReadOnlyList<HelpRow> Help
);
