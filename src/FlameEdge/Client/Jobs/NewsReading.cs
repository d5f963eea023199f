using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Fleet;
using FlameEdge.Hosting;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Reads rounds and events of jobs.</summary>
internal static class NewsReading
{
    /// <summary>Streams rounds and events until cancelled.</summary>
    /// <param name="job">The job; null for all.</param>
    public static async IAsyncEnumerable<JobNews> WatchAsync(
        OperatorSession session,
        JobId? job,
        TimeProvider time,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        BulletinTopic[] topics = job is { } one
            ? [BulletinTopic.AnyOfJob(one, BulletinKind.Event), BulletinTopic.AnyOfJob(one, BulletinKind.Round)]
            : [BulletinTopic.AnyJob(BulletinKind.Event), BulletinTopic.AnyJob(BulletinKind.Round)];
        await foreach (var notice in session.WatchAsync(topics, cancellationToken).ConfigureAwait(false))
        {
            if (NewsOf(notice, session.Senders, time.GetUtcNow()) is { } news)
            {
                yield return news;
            }
        }
    }

    /// <summary>Parses a message. Returns null if it is not a round or an event of a job.</summary>
    /// <param name="senders">The rules for which senders count as agents and controllers.</param>
    /// <param name="now">The time to use if the message has none.</param>
    public static JobNews? NewsOf(Bulletin notice, SenderRules senders, DateTimeOffset now)
    {
        // Only agents and controllers may report on a job.
        if (
            notice.Topic is not { Job: { } job, Agent: { } sender }
            || notice.Json.IsEmpty
            || (!senders.MayWork(sender.Value) && !senders.MayControl(sender.Value))
        )
        {
            return null;
        }

        var news = new JobNews(job.Value, sender.Value, StatusReading.TimeOf(notice) ?? now);
        news =
            notice.Topic.Kind == BulletinKind.Round
                ? news with
                {
                    Round = Read(notice, NoticeJson.Default.RoundNotice),
                }
                : Event(notice, news);
        return news is { Round: null, Verdicts: null, Change: null, Log: null, Site: null } ? null : news;
    }

    // Sites, agents and controllers each have an event "refused".
    private static JobNews Event(Bulletin notice, JobNews news)
    {
        var fields = FleetJson.Read(notice.Json.Span, FleetJson.Default.JsonObject);
        return (fields?["event"] as JsonValue)?.ToString() switch
        {
            null => news,
            "verdicts" => news with { Verdicts = Read(notice, NoticeJson.Default.VerdictsEvent) },
            "data" or "assignment" => news,
            // The message has an "event" field, so fields is not null.
            _ when fields!.ContainsKey("site") => news with { Site = CanoeEvent.Read(notice.Json.Span) },
            "log" or "dropped" => news with { Log = Read(notice, FleetJson.Default.AgentEvent) },
            // The message has an "event" field, so fields is not null.
            "refused" when fields!.ContainsKey("text") => news with { Log = Read(notice, FleetJson.Default.AgentEvent) },
            _ => news with { Change = Read(notice, FleetJson.Default.JobEvent) },
        };
    }

    // Rejects invalid values, as for other messages.
    private static T? Read<T>(Bulletin notice, JsonTypeInfo<T> type)
        where T : class => FleetJson.Read(notice.Json.Span, type);
}
