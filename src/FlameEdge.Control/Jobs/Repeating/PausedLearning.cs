using System.Text.Json;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The text with which a repeating job learns, while a run that only scores a file has taken its place.</summary>
/// <param name="Due">When the job learns again.</param>
/// <param name="Run">The <see cref="JobRecord.Run"/> of the last run that has learned.</param>
internal sealed record PausedLearning(
    JsonElement Text,
    Dictionary<string, string> Files,
    bool LearnsWholeFile,
    long ModelFileBytes,
    DateTimeOffset Due,
    int Run
)
{
    /// <summary>What must outlast a submitted run; null if that run learns itself, or the job does not repeat.</summary>
    public static PausedLearning? Of(JobLife former, JobRecord next) =>
        former.Record is not { Wish: DesiredState.Run } record || !JobText.OnlyScores(next.Text) ? null
        : JobText.OnlyScores(record.Text) ? record.Learning
        : former.FleetSettings.Repeat is { } pause
            ? new(
                record.Text,
                record.Files,
                record.LearnsWholeFile,
                record.ModelFileBytes,
                (record.OverSince ?? next.Submitted) + pause,
                record.Run
            )
        : null;
}
