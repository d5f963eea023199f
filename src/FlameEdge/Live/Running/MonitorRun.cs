using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>A monitor at work: what it finds is kept on disk, then told. Turns are taken one after the other.</summary>
internal sealed class MonitorRun
{
    // Each is a file of its own, and the next alarms must not wait for hundreds.
    private const int MostCopiesOfTurn = 16;

    // A new device learns every 5 minutes, and a turn comes each second.
    private const int DevicesOfLesson = 128;

    // States that are on their way together. One after the other, a distant broker would take longer than their minute.
    private const int StatesAtOnce = 32;

    private readonly DatasetMonitor monitor;
    private readonly MonitorHost host;
    private readonly MonitorStore store;
    private readonly IWindowHistory history;
    private readonly StateHistory shown;
    private readonly MonitorModel model;
    private readonly HistoryReplies replies;
    private readonly AnswerKeeper answers;
    private readonly UsualFeed usual;
    private readonly PeoplesRows labelled;
    private readonly QuestionStore questions;

    // Devices whose memory is on disk.
    private readonly HashSet<string> known = new(StringComparer.Ordinal);
    private bool hasBegunToAsk;
    private bool hasTurned;

    /// <summary>Makes one.</summary>
    /// <param name="monitor">What watches.</param>
    /// <param name="host">Where it runs.</param>
    /// <param name="played">The history of a replay; null for that in the agent's state.</param>
    public MonitorRun(DatasetMonitor monitor, MonitorHost host, IWindowHistory? played = null)
    {
        this.monitor = monitor;
this.host = host;
store = new(host.State);
        history = played ?? new LiveHistory(host.State, monitor.Terms.Dataset, monitor.Terms.Values);
        shown = new(host.State, monitor.Terms.Dataset);
        labelled = new(host.State, monitor.Terms.Dataset, monitor.Terms.Form);
        model = new(monitor, history, labelled, host);
        replies = new(monitor, history, shown, labelled, host);
        usual = new(monitor, history, host);
        answers = new(monitor, history, labelled, usual, host);
        questions = new(host.State, monitor.Terms.Dataset);
    }

    /// <summary>What watches.</summary>
    public DatasetMonitor Monitor => monitor;

    /// <summary>Where the model in use is named.</summary>
    public LiveTopic ModelTopic => model.Topic;

    /// <summary>Keeps and tells what is due, and lets a device learn.</summary>
    public async Task TurnAsync(CancellationToken cancellationToken)
    {
        await model.LookAsync(cancellationToken);
        await answers.KeepAsync(cancellationToken);
        if (!hasTurned)
        {
            // The agent was still starting.
            monitor.Excuse();
            hasTurned = true;
        }

        await PublishAsync(monitor.TakeDue(), isOfAll: true, cancellationToken);
        await CopyAsync(MostCopiesOfTurn, cancellationToken);
        await replies.SendAsync(cancellationToken);
    }

    /// <summary>Stores and posts only what the devices with news show.</summary>
    public Task TurnFreshAsync(CancellationToken cancellationToken) => PublishAsync(monitor.TakeFresh(), isOfAll: false, cancellationToken);

    /// <summary>A turn of a replay: the same decisions, but it posts nothing and stores only the history.</summary>
    public async Task ReplayTurnAsync(CancellationToken cancellationToken)
    {
        await answers.KeepAsync(cancellationToken);
        await history.AddAsync(monitor.TakeDue().Rows, cancellationToken);
        await LearnAsync(cancellationToken);
    }

    /// <summary>Keeps what is known; what was posted of devices stays.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async Task EndAsync(CancellationToken cancellationToken)
    {
        monitor.Model.Use(null);
        await KeepAsync(monitor.TakeDue(isEnding: true), cancellationToken);
        await CopyAsync(int.MaxValue, cancellationToken);
    }

    private async Task PublishAsync(LiveOutput output, bool isOfAll, CancellationToken cancellationToken)
    {
        // Before any post, because a post waits for a broker that is away.
        host.Notifier?.Take(output.Posts, host.Agent.Value, monitor.Terms);
        while (monitor.Lines.TryTake(out var line))
        {
            host.Tell(line);
        }

        var posts = output.Posts.ToLookup(IsFree(output.Posts));
        foreach (var states in posts[true].Chunk(monitor.Count > DeviceLimit.Few ? StatesAtOnce : 1))
        {
            await Task.WhenAll(states.Select(state => PostAsync([state], cancellationToken)));
        }

        try
        {
            // On disk first: after a kill, the agent must know what is retained at the broker.
            await KeepAsync(output, cancellationToken);
            await (isOfAll ? StudyAsync(cancellationToken) : Task.CompletedTask);
        }
        catch (StateException exception)
        {
            Report(exception);
        }

        await PostAsync(posts[false], cancellationToken);
    }

    private async Task StudyAsync(CancellationToken cancellationToken)
    {
        for (var left = monitor.Count / DevicesOfLesson; left >= 0; left--)
        {
            await LearnAsync(cancellationToken);
            await usual.TurnAsync(cancellationToken);
        }

        await AskAsync(cancellationToken);
    }

    private void Report(StateException error) =>
        host.Tell($"the monitor of '{monitor.Terms.Dataset}' cannot store its state: {error.Message}");

    private async Task CopyAsync(int most, CancellationToken cancellationToken)
    {
        try
        {
            await store.CopyAsync(most, cancellationToken);
        }
        catch (StateException exception)
        {
            Report(exception);
        }
    }

    // Every start posts the states of known devices anew, so they need not wait for the disk. Where a device has other messages, those come first.
    private Func<LivePost, bool> IsFree(IReadOnlyList<LivePost> posts)
    {
        var withOthers = posts.Where(static post => post.Kind != LiveKind.State).Select(static post => post.Level).ToHashSet(StringComparer.Ordinal);
        return post => post is { Kind: LiveKind.State, Payload: not null } && known.Contains(post.Level) && !withOthers.Contains(post.Level);
    }

    private async Task PostAsync(IEnumerable<LivePost> posts, CancellationToken cancellationToken)
    {
        foreach (var post in posts)
        {
            await host.TryPostAsync(new(host.Agent, monitor.Terms.Dataset, post.Level, post.Kind), post.Payload, cancellationToken);
        }
    }

    private async Task LearnAsync(CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        if (monitor.Lessons.Due() is { } level)
        {
            var stored = await history.ReadAsync(level, now - LiveHistory.Remembered, now, cancellationToken);
            var isYoung = stored.Count(static row => !row.IsUnusual) < UsualBehaviour.FewestForRange;

            // In its first half hour a device has too few minutes for a range.
            var known = isYoung ? monitor.Recent.With(stored, level, now - LiveHistory.Remembered, now) : stored;
            HistoryRow[] usual = [.. monitor.Compared.Recall(level, known).Where(static row => !row.IsUnusual)];
            monitor.Lessons.Learn(level, isYoung ? TimeSpread.Of(usual, UsualBehaviour.FewestForRange) : usual);
        }
    }

    private async Task AskAsync(CancellationToken cancellationToken)
    {
        if (!hasBegunToAsk)
        {
            monitor.Requests.BeginToAsk(await questions.LoadAsync(cancellationToken));
            hasBegunToAsk = true;
        }

        if (monitor.Model.IsUnjudged)
        {
            monitor.Model.Judge(await labelled.HeldAsideAsync(cancellationToken));
        }
    }

    private async Task KeepAsync(LiveOutput output, CancellationToken cancellationToken)
    {
        if (output.Questions is { } asked)
        {
            await questions.SaveAsync(asked, cancellationToken);
        }

        await store.SaveAsync(monitor.Terms.Dataset, output.Memories, cancellationToken);
        known.UnionWith(output.Memories.Where(static entry => entry.Memory is not null).Select(static entry => entry.Level));
        await history.AddAsync(output.Rows, cancellationToken);
        foreach (var (level, from, to) in output.Causes)
        {
            await history.MarkAsync(level, from, to, isUnusual: true, cancellationToken);
        }

        await shown.AddAsync(output.Posts.Where(static post => post.Shown is not null).Select(static post => (post.Level, post.Shown!)), cancellationToken);
        foreach (var (level, _) in output.Memories.Where(static entry => entry.Memory is null))
        {
            known.Remove(level);
            await history.DropAsync(level, cancellationToken);
            await shown.DropAsync(level, cancellationToken);
        }
    }
}
