using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Posting;

/// <summary>Writes a job's status so that it fits a retained message.</summary>
/// <remarks>
/// If it is too long, the done sites and the reasons of missing workers are dropped first.
/// Next go the matrix and the last run's scores, then the lists. Texts are shortened last. The versions get the room that is left.
/// </remarks>
internal static class JobStatusText
{
    public static byte[] Write(JobStatus status)
    {
        var whole = Json(status);
        if (whole.Length <= BulletinTopic.MaximumWrittenBytes)
        {
            return whole;
        }

        var json = Shorten(status with { Versions = null });
        if (status.Versions is not { } versions || FleetJson.ReadStored(json, FleetJson.Default.JobStatus) is not { } brief)
        {
            return json;
        }

        return Enumerable
            .Range(1, versions.Count)
            .Select(count => Json(brief with { Versions = [.. versions.Take(count)] }))
            .TakeWhile(static longer => longer.Length <= BulletinTopic.MaximumWrittenBytes)
            .LastOrDefault(json);
    }

    private static byte[] Shorten(JobStatus status)
    {
        var brief = status with
        {
            Sites = null,
            Delays = null,
            Missing = status.Missing?.Select(worker => worker with { Reason = null }).ToList(),
        };
        var bare = brief with { Matrix = null, FormerNumbers = null, Importance = null };
        var named = bare with { Missing = brief.Missing?.Take(3).ToList() };
        var shortest = bare with
        {
            Missing = null,
            Trial = bare.Trial is { } trial ? trial with { Agents = [] } : null,
            RefusedModel = null,
            Workers = new Dictionary<string, int>(StringComparer.Ordinal),
        };
        var unscored = shortest with { Numbers = null, Metrics = null }; // The scores may have long names.
        return RetainedForm.FirstThatFits([
            () => Json(status),
            () => Json(status with { Sites = status.Sites?.Take(3).ToList() }),
            () => Json(brief),
            () => Json(brief with { Matrix = brief.Matrix?.WithoutCounts() }),
            () => Json(bare with { Importance = status.Importance }),
            () => Json(bare),
            () => Json(named),
            () => Json(shortest),
            () => Json(unscored),
            .. RetainedForm.WithShorterTexts(cut =>
                Json(unscored with { Reason = cut(status.Reason), Refusal = cut(status.Refusal), Request = cut(status.Request) })
            ),
        ]);
    }

    private static byte[] Json(JobStatus status) => FleetJson.Write(status, FleetJson.Default.JobStatus);
}
