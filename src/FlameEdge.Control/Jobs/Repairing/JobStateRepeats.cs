using FlameEdge.Channels;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Repeats a job's state and summary until the controller's own subscription shows that state.</summary>
internal sealed class JobStateRepeats(ControllerParts parts)
{
    private readonly Dictionary<BulletinTopic, PostedJob> _jobs = [];

    /// <summary>Notes a message that the broker has delivered.</summary>
    public void Take(Bulletin notice) => _jobs.GetValueOrDefault(notice.Topic)?.Shown = notice.Json;

    /// <summary>Notes the messages of a review, and repeats those that are overdue.</summary>
    public void Follow(Effects effects, TimeSpan now)
    {
        effects.Notices.ForEach(notice => Note(notice.Topic, notice.Json));
        foreach (var (topic, job) in _jobs)
        {
            job.Pace = job.IsShown ? null : job.Pace ?? new(now + RepeatPace.Patience);
            if (job.Pace is { } pace)
            {
                RepeatIfDue(topic, job, pace, now);
                effects.Due(pace.Next - now);
            }
            else if (job is { State: null, Summary: null })
            {
                _jobs.Remove(topic);
            }
        }
    }

    private void RepeatIfDue(BulletinTopic topic, PostedJob job, RepeatPace pace, TimeSpan now)
    {
        if (now < pace.Next)
        {
            return;
        }

        pace.NoteRepeat(now);
        if (job.Summary is not null || job.State is null)
        {
            parts.Outbox.Post(topic with { Kind = BulletinKind.Spec }, job.Summary);
        }

        parts.Outbox.Post(topic, job.State);
    }

    private void Note(BulletinTopic topic, byte[]? json)
    {
        if (topic is not { Job: not null, Kind: BulletinKind.State or BulletinKind.Spec } || topic.Agent?.Value != parts.Options.Name)
        {
            return;
        }

        var key = topic with { Kind = BulletinKind.State };
        var job = _jobs.TryGetValue(key, out var known) ? known : _jobs[key] = new();
        if (topic == key)
        {
            job.State = json;
            job.Pace = null;
        }
        else
        {
            job.Summary = json;
        }
    }

    private sealed class PostedJob
    {
        public byte[]? State { get; set; }

        public byte[]? Summary { get; set; }

        public ReadOnlyMemory<byte> Shown { get; set; }

        public RepeatPace? Pace { get; set; }

        // The transport adds the time before the closing brace.
        public bool IsShown =>
            State is null
                ? Shown.IsEmpty
                : Shown.Span.SequenceEqual(State)
                    || (Shown.Span.StartsWith(State.AsSpan(..^1)) && Shown.Span[(State.Length - 1)..].StartsWith(",\"time\":"u8));
    }
}
