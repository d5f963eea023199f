namespace FlameEdge.Scenarios.Kill;

/// <summary>Every labelled point and who reaches it.</summary>
internal static class KillPoints
{
    private static readonly string[] s_ofEverybody =
    [
        "file-before-rename",
        "pack-before-flush",
        "state-before-commit",
        "state-after-commit",
    ];
    private static readonly string[] s_ofUpperSides = ["update-blob-stored", "update-stored"];

    private static IReadOnlyList<(string Worker, string Label)> All { get; } =
    [
        .. Of("trainer_1", ["trained", "update-kept", "update-sent", .. s_ofEverybody]),
        .. Of("middle_0", ["middle-ended", .. s_ofUpperSides, "middle-aggregated", "middle-kept", "middle-sent", .. s_ofEverybody]),
        .. Of(
            KillJob.Aggregator,
            [.. s_ofUpperSides, "round-aggregated", "model-stored", "round-committed", "job-ended", .. s_ofEverybody]
        ),
    ];

    /// <summary>The points of a job. With updates up to 1 MiB, only the top aggregator renames files.</summary>
    public static IEnumerable<(string Worker, string Label)> OfJob(bool hasFiles) =>
        All.Where(point =>
            point.Label switch
            {
                "file-before-rename" => point.Worker == KillJob.Aggregator,
                "pack-before-flush" => hasFiles,
                _ => true,
            }
        );

    /// <summary>
    /// The turns of a point somebody dies at, one life after the other. State is written at the start already: its later turns fall into
    /// rounds.
    /// </summary>
    public static string[] LivesOf(string label) =>
        label switch
        {
            "file-before-rename" or "state-before-commit" or "state-after-commit" => [$"{label}:4", $"{label}:2"],
            "middle-ended" or "job-ended" => [label],
            _ => [$"{label}:1", $"{label}:2"],
        };

    private static IEnumerable<(string Worker, string Label)> Of(string worker, IEnumerable<string> labels) =>
        labels.Select(label => (worker, label));
}
