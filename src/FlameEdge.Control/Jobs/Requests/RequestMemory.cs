using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Requests;

/// <summary>Remembers the last requests for a job, because operators repeat a request until its answer comes.</summary>
internal static class RequestMemory
{
    private const int MaxRequests = 32;

    // Longer than a tool repeats a request. Afterwards a script may use the same name for a new one.
    private static readonly TimeSpan s_remembered = TimeSpan.FromMinutes(10);

    /// <summary>True if the controller has acted on this request.</summary>
    public static bool Knows(JobRecord record, string id, DateTimeOffset now) =>
        id == record.Request || record.Requests?.Exists(done => done.Id == id && (now - done.Time).Duration() < s_remembered) == true;

    /// <summary>Records a request as the last one. A request without a name changes nothing.</summary>
    public static void Note(JobRecord record, string? id, DateTimeOffset now, IReadOnlyList<string>? withdrawn = null)
    {
        if (id is not null)
        {
            record.Request = id;
            record.Requests = [new(id, now, withdrawn), .. (record.Requests ?? []).Where(done => done.Id != id).Take(MaxRequests - 1)];
        }
    }

    /// <summary>The versions that the last request has withdrawn; null for none.</summary>
    public static IReadOnlyList<string>? Withdrawn(JobRecord record) => record.Requests?.Find(done => done.Id == record.Request)?.Withdrawn;
}
