using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Holds the answer to an operator's request back until a standby has a copy of the request.</summary>
internal sealed class HeldAnswers(ControllerCore core, string controller)
{
    /// <summary>After this time the answer goes out with a warning.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Held> _held = new(StringComparer.Ordinal);
    private Dictionary<string, string?>? _requests;

    /// <summary>The jobs that have acted on a request since the last call. The first call finds none.</summary>
    public List<string> TakeRequested()
    {
        var known = _requests;
        _requests = core.Lives.ToDictionary(static job => job.Key, static job => job.Value.Record.Request, StringComparer.Ordinal);
        return known is null
            ? []
            : [.. _requests.Where(job => job.Value != known.GetValueOrDefault(job.Key)).Select(static job => job.Key)];
    }

    /// <summary>Holds the state of a job until the list with this number is copied.</summary>
    public void Hold(string job, long number, TimeSpan now) =>
        _held[job] = new(number, _held.GetValueOrDefault(job)?.Until ?? now + Patience) { Json = _held.GetValueOrDefault(job)?.Json };

    /// <summary>
    /// Removes the states of held jobs from the messages to publish. Adds them again once the request is copied or the timeout expires.
    /// </summary>
    public void Sort(Effects effects, long copied, TimeSpan now)
    {
        foreach (var (job, held) in _held.ToList())
        {
            var topic = BulletinTopic.OfJob(new JobId(job), new AgentId(controller), BulletinKind.State);
            if (effects.Notices.FindLastIndex(notice => notice.Topic == topic) is >= 0 and var newest)
            {
                held.Json = effects.Notices[newest].Json;
                effects.Notices.RemoveAll(notice => notice.Topic == topic);
            }

            if (copied < held.Number && now < held.Until)
            {
                effects.Due(held.Until - now);
                continue;
            }

            _held.Remove(job);
            if (held.Json is not null || !core.Lives.ContainsKey(job))
            {
                effects.Notices.Add((topic, copied < held.Number ? WithWarning(job, held.Json, effects) : held.Json));
            }
        }
    }

    private byte[]? WithWarning(string job, byte[]? json, Effects effects)
    {
        var warning =
            $"no standby has copied this request within {Patience.TotalSeconds:0} s, so a takeover would lose it; "
            + $"check '{core.Controllers.Standbys.FirstOrDefault()?.Controller}' and its log";
        effects.Warnings.Add($"job '{job}': {warning}");
        return FleetJson.ReadStored(json, FleetJson.Default.JobStatus) is { } status
            ? JobStatusText.Write(status with { Warning = warning })
            : json;
    }

    private sealed record Held(long Number, TimeSpan Until)
    {
        public byte[]? Json { get; set; }
    }
}
