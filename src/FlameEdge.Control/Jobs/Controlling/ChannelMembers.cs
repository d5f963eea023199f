using FlameEdge.Control.Jobs.Life;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>Decides who is on each job's <c>spec</c> channel. Each member costs subscriptions, of which a broker may allow few.</summary>
internal sealed class ChannelMembers(ControllerCore core, ControllerOptions options)
{
    private const int MaxReaders = 64;

    private static readonly TimeSpan s_readerStays = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromSeconds(10);

    // A cluster refuses subscriptions while a node is away. A job that works already has more to lose, and waits longer.
    private static readonly TimeSpan s_patienceOfNew = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_patienceOfRunning = TimeSpan.FromHours(1);

    private readonly Dictionary<string, List<(string Name, TimeSpan Until)>> _readers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (TimeSpan Since, TimeSpan NextTry)> _refused = new(StringComparer.Ordinal);

    /// <summary>Lets an operator fetch a job's content.</summary>
    public void Admit(string job, string reader, Moment now) =>
        _readers[job] = [
            .. _readers.GetValueOrDefault(job, []).Where(known => known.Name != reader).TakeLast(MaxReaders - 1),
            (reader, now.Own + s_readerStays),
        ];

    /// <summary>The members of each job's channel: those that work on it, submit it, read it or use its models.</summary>
    public IReadOnlyDictionary<string, HashSet<string>> Wanted(Moment now, Effects effects)
    {
        var members = new SortedDictionary<string, HashSet<string>>(StringComparer.Ordinal);
        var users = core.Offers.Users();
        foreach (var (job, life) in core.Lives)
        {
            members[job] = [.. WorkersOf(life, now), .. ReadersOf(job, now, effects)];
            members[job].UnionWith(life.Record.Results.Exists(static result => result.Versions.Count > 0) ? users[job] : []);
        }

        foreach (var submission in core.Requests.Awaited)
        {
            members.TryAdd(submission.Job, []);
            members[submission.Job].Add(submission.Operator);
        }

        foreach (var job in _readers.Keys.Union(_refused.Keys).Where(job => members.GetValueOrDefault(job) is not { Count: > 0 }).ToList())
        {
            _readers.Remove(job);
            _refused.Remove(job);
        }

        foreach (var (job, refusal) in _refused.Where(refusal => refusal.Value.NextTry > now.Own))
        {
            members[job].Clear();
            effects.Due(refusal.NextTry - now.Own);
        }

        return members;
    }

    /// <summary>Notes whether the broker has accepted a job's channel. A lasting refusal fails that job.</summary>
    public void Opened(string job, ChannelException? refusal, Moment now, Effects effects)
    {
        var life = core.Lives.GetValueOrDefault(job);
        var why = refusal is null ? null : $"the controller cannot reach the job's agents: {refusal.Message}";
        var wasRefused = _refused.Remove(job, out var known);
        life?.Progress.Obstacle = why;
        if (wasRefused || why is not null)
        {
            effects.Due(TimeSpan.Zero);
        }

        if (why is null)
        {
            return;
        }

        effects.Warnings.AddRange(wasRefused ? [] : [$"job '{job}': {why}"]);
        var since = wasRefused ? known.Since : now.Own;
        _refused[job] = (since, now.Own + s_retryPause);

        // The next try is without readers, who may have taken the last subscriptions.
        _readers.Remove(job);
        if (life is { IsOver: false } && now.Own - since >= (life.Record.HasRun ? s_patienceOfRunning : s_patienceOfNew))
        {
            life.Ending.End(JobPhase.Failed, $"{why}. 'flame-edge broker probe' shows how many agents the broker allows", now);
        }
    }

    // A stopped job still hands over its last checkpoint.
    private IEnumerable<string> WorkersOf(JobLife life, Moment now) =>
        life is { IsOver: true, IsCheckpointArriving: false }
        && (now.World - life.Record.OverSince >= options.StopGrace || life.Progress.Obstacle is not null)
            ? life.LastCheckpoints.Senders(core.Fleet).Where(_ => life.Progress.Obstacle is null)
            : life.Record.Workers.Select(static worker => worker.Agent).OfType<string>().Concat(life.Tasks.Keepers(core.Fleet));

    private IEnumerable<string> ReadersOf(string job, Moment now, Effects effects)
    {
        var readers = _readers.GetValueOrDefault(job, []);
        readers.RemoveAll(reader => reader.Until <= now.Own && core.Fleet.Find(reader.Name)?.IsUp != true);
        readers.FindAll(reader => reader.Until > now.Own).ForEach(reader => effects.Due(reader.Until - now.Own));
        return readers.Select(static reader => reader.Name);
    }
}
