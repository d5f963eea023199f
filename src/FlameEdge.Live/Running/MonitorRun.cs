using System.Diagnostics.CodeAnalysis;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Questions;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Running;

/// <summary>Runs a monitor: stores the result of each turn, then publishes it. Turns never overlap.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The held commits are a view of the state, which the caller disposes.")]
internal sealed class MonitorRun
{
    // Each copy is a separate file, and the next alarms must not wait for hundreds of writes.
    private const int MaxCopiesPerTurn = 16;

    // Each turn fits one more device per this many devices. A new device learns every 5 minutes, and a turn comes each second.
    private const int DevicesOfLesson = 128;

    // The number of states published concurrently. One at a time, a distant broker would take longer than their interval of a minute.
    private const int StatesAtOnce = 32;

    private readonly DatasetMonitor _monitor;
    private readonly MonitorHost _host;
    private readonly MonitorStore _store;
    private readonly IWindowHistory _history;
    private readonly HourHistory _hours;
    private readonly StateHistory _shown;
    private readonly ChangeHistory _changes;
    private readonly MonitorModel _model;
    private readonly HistoryReplies _replies;
    private readonly AnswerKeeper _answers;
    private readonly UsualFeed _usual;
    private readonly AnswerRows _labelled;
    private readonly IncidentSamples _samples;
    private readonly QuestionStore _questions;
    private readonly EmptyDatasetMark _empty;

    // Gathers what a backlog adds to the history; null if no program feeds the dataset.
    private readonly HeldCommits? _held;

    // The devices whose state is on disk.
    private readonly HashSet<string> _known = new(StringComparer.Ordinal);
    private bool _hasBegunToAsk;
    private bool _hasTurned;

    // The board's connection when the classes were last taken.
    private int _connection;

    /// <param name="played">The history of a replay; null to use the history in the agent's state.</param>
    /// <param name="history">The view of the state through which the history is stored; null for the state itself.</param>
    public MonitorRun(DatasetMonitor monitor, MonitorHost host, IWindowHistory? played = null, IStateStore? history = null)
    {
        var state = history ?? host.State;
        if (host.Time is ReadingClock clock)
        {
            Clock = clock;
            _held = new(state);
            state = new HistoryCache(_held, () => clock.IsBehind);
        }

        _monitor = monitor;
        _host = host;
        _connection = host.Connection();
        Journal = host.Journal ?? new(host.State, host.Time);
        _store = new(host.State, Journal);
        _history = played ?? new LiveHistory(state, monitor.Terms.Dataset, monitor.Terms.Values);
        _hours = new(state, monitor.Terms.Dataset, monitor.Terms.Values, _history) { Report = host.Tell };
        _shown = new(state, monitor.Terms.Dataset);
        _changes = new(state, monitor.Terms.Dataset);
        _labelled = new(host.State, monitor.Terms.Dataset, monitor.Terms.Raw?.Form ?? monitor.Terms.Form)
        {
            Watched = monitor.Terms.Form,
            Warn = host.Tell,
        };
        _samples = new(monitor, host);
        _model = new(monitor, _history, _labelled, host);
        _replies = new(monitor, _history, _hours, _shown, _changes, _labelled, host);
        _usual = new(monitor, _history, host);
        _answers = new(monitor, _history, _samples, _labelled, _usual, host);
        _empty = new(monitor, host.State);
        _questions = new(host.State, monitor.Terms.Dataset);
    }

    public DatasetMonitor Monitor => _monitor;

    public AgentJournal Journal { get; }

    /// <summary>The clock of a dataset that a program feeds; null for any other.</summary>
    public ReadingClock? Clock { get; }

    /// <summary>When the agent's loop comes to this monitor.</summary>
    public LoopPace Pace { get; } = new();

    /// <summary>The topic that describes the model in use.</summary>
    public LiveTopic ModelTopic => _model.Topic;

    /// <summary>Opens the model before the first turn.</summary>
    public Task OpenModelAsync(CancellationToken cancellationToken) => _model.OpenAsync(cancellationToken);

    /// <summary>Stores and publishes what is due, and lets a device learn.</summary>
    public async Task TurnAsync(CancellationToken cancellationToken)
    {
        await _model.LookAsync(cancellationToken);
        await _answers.KeepAsync(cancellationToken);
        if (!_hasTurned)
        {
            // The time before the first turn does not count as silence, because the agent was still starting.
            _monitor.Turns.Excuse();
            _hasTurned = true;
            await ReportingAsync(_empty.TurnAsync(cancellationToken));
        }

        await PublishAsync(_monitor.Turns.TakeDue(), isOfAll: true, cancellationToken);
        await ReportingAsync(_samples.TurnAsync(isEnding: false, cancellationToken));
        await ReportingAsync(_store.CopyAsync(MaxCopiesPerTurn, cancellationToken));
        await ReportingAsync(Journal.TidyAsync(cancellationToken).AsTask());
        await _replies.SendAsync(cancellationToken);
        await SumHoursAsync(cancellationToken);
    }

    /// <summary>Stores and publishes the results of the changed devices only, and goes on with replies.</summary>
    public async Task TurnFreshAsync(CancellationToken cancellationToken)
    {
        await PublishAsync(_monitor.Turns.TakeFresh(), isOfAll: false, cancellationToken);
        await _replies.SendAsync(cancellationToken);
    }

    /// <summary>Takes a turn of a backlog. The history reaches the disk with the next alarm, or in the next other turn.</summary>
    public async Task BacklogTurnAsync(CancellationToken cancellationToken)
    {
        if (!_hasTurned || _held is null || _monitor.Turns.IsTurnWanted || _monitor.Requests.Answers.HasMore)
        {
            await TurnAsync(cancellationToken);
            return;
        }

        try
        {
            _held.IsHolding = true;
            await PublishAsync(_monitor.Turns.TakeBacklog(), isOfAll: true, cancellationToken);
            await ReportingAsync(_samples.TurnAsync(isEnding: false, cancellationToken));
            await SumHoursAsync(cancellationToken);
        }
        finally
        {
            _held.IsHolding = false;
        }
    }

    /// <summary>Takes a turn of a replay. It makes the same decisions, but publishes nothing and stores only the history.</summary>
    public async Task ReplayTurnAsync(CancellationToken cancellationToken)
    {
        await _answers.KeepAsync(cancellationToken);
        await _history.AddAsync(_monitor.Turns.TakeDue().Rows, cancellationToken);
        await LearnAsync(cancellationToken);
    }

    /// <summary>Stores the monitor's state. The devices' retained messages stay.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async Task EndAsync(CancellationToken cancellationToken)
    {
        _monitor.Model.Use(null);
        _monitor.Model.Try(null);
        var output = _monitor.Turns.TakeDue(isEnding: true);
        Record(output);
        _host.Notifier?.Take(output, _host.Agent.Value);
        await KeepAsync(output, cancellationToken);
        await _changes.AddAsync([], DateTimeOffset.MaxValue, cancellationToken);
        await ReportingAsync(_store.CopyAsync(int.MaxValue, cancellationToken));
        await ReportingAsync(_samples.TurnAsync(isEnding: true, cancellationToken));
    }

    private async Task PublishAsync(LiveOutput output, bool isOfAll, CancellationToken cancellationToken)
    {
        Record(output);

        // Webhooks come first, because publishing waits while the broker is offline.
        _host.Notifier?.Take(output, _host.Agent.Value);
        while (_monitor.Lines.TryTake(out var line))
        {
            _host.Tell(line);
        }

        await PostClassesAsync(output.Classes, cancellationToken);
        var waiting = output.Posts.Count == 0 ? output.Posts : await PostFreeAsync(output.Posts, cancellationToken);
        try
        {
            // Store before publishing. After a kill, the agent must know which messages the broker retains.
            await KeepAsync(output, cancellationToken);
            await (isOfAll ? StudyAsync(cancellationToken) : Task.CompletedTask);
        }
        catch (StateException exception)
        {
            Report(exception);
        }

        await PostAsync(waiting, cancellationToken);
    }

    // Returns the messages that must wait for the disk.
    private async Task<IEnumerable<LivePost>> PostFreeAsync(IReadOnlyList<LivePost> all, CancellationToken cancellationToken)
    {
        var posts = all.ToLookup(IsFree(all));
        foreach (var states in posts[true].Chunk(_monitor.Count > DeviceLimit.Few ? StatesAtOnce : 1))
        {
            await Task.WhenAll(states.Select(state => PostAsync([state], cancellationToken)));
        }

        return posts[false];
    }

    // A turn can wait for the broker during a whole cut. The classes that have gathered meanwhile are too old to act on.
    private async Task PostClassesAsync(IReadOnlyList<LivePost> classes, CancellationToken cancellationToken)
    {
        var before = _connection;
        _connection = _host.Connection();
        foreach (var some in classes.Chunk(StatesAtOnce))
        {
            if (_host.Connection() == before)
            {
                await Task.WhenAll(some.Select(one => PostAsync([one], cancellationToken)));
            }
            else
            {
                Array.ForEach(some, static _ => Queues.CountDrop("monitors"));
                _host.Tell($"the monitor of '{_monitor.Terms.Dataset}' drops the classes that have waited for a new connection");
            }
        }
    }

    // A turn can be cancelled or fail before it has stored anything. A later one then stores these.
    private void Record(LiveOutput output)
    {
        Journal.Add(output.Journal);
        foreach (var level in output.New)
        {
            _history.NoteNew(level);
        }

        if (output.Dataset is { } memory)
        {
            _store.Add(_monitor.Terms.Dataset, memory);
        }

        if (output.Receipts?.Marks is { } marks)
        {
            _store.Add(_monitor.Terms.Dataset, marks);
        }
    }

    private async Task StudyAsync(CancellationToken cancellationToken)
    {
        for (var left = _monitor.Count / DevicesOfLesson; left >= 0; left--)
        {
            await LearnAsync(cancellationToken);
            await _usual.TurnAsync(cancellationToken);
        }

        await _empty.TurnAsync(cancellationToken);
        await AskAsync(cancellationToken);
    }

    private Task SumHoursAsync(CancellationToken cancellationToken)
    {
        var devices = _monitor.Overview;
        return ReportingAsync(_hours.TurnAsync(_host.Time.GetUtcNow(), _monitor.Count, devices.Levels, devices.ModesOf, cancellationToken));
    }

    private void Report(StateException error) =>
        _host.Tell($"the monitor of '{_monitor.Terms.Dataset}' cannot store its state: {error.Message}");

    private async Task ReportingAsync(Task work)
    {
        try
        {
            await work;
        }
        catch (StateException exception)
        {
            Report(exception);
        }
    }

    // Every start publishes the states of known devices again, so they need not wait for the disk. If a device has other messages, those
    // come first.
    private Func<LivePost, bool> IsFree(IReadOnlyList<LivePost> posts)
    {
        var withOthers = posts
            .Where(static post => post.Kind != LiveKind.State)
            .Select(static post => post.Level)
            .ToHashSet(StringComparer.Ordinal);
        return post =>
            post is { Kind: LiveKind.State, Payload: not null } && _known.Contains(post.Level) && !withOthers.Contains(post.Level);
    }

    private async Task PostAsync(IEnumerable<LivePost> posts, CancellationToken cancellationToken)
    {
        foreach (var post in posts)
        {
            await _host.TryPostAsync(new(_host.Agent, _monitor.Terms.Dataset, post.Level, post.Kind), post.Payload, cancellationToken);
        }
    }

    private Task LearnAsync(CancellationToken cancellationToken) =>
        _monitor.Lessons.Due() is { } level ? LearnAsync(level, cancellationToken) : Task.CompletedTask;

    private async Task LearnAsync(string level, CancellationToken cancellationToken)
    {
        var now = _host.Time.GetUtcNow();
        var stored = await _history.ReadAsync(level, now - LiveHistory.Remembered, now, cancellationToken);
        var isYoung = !stored.Where(static row => !row.IsUnusual).Skip(UsualBehaviour.FewestForRange - 1).Any();

        // In its first half hour, a device has too few stored rows for a range, so the windows in memory are added.
        var known = isYoung ? _monitor.Recent.With(stored, level, now - LiveHistory.Remembered, now) : stored;
        var rows = _monitor.Compared.Recall(level, known);
        IReadOnlyList<HistoryRow> usual = rows.Any(static row => row.IsUnusual) ? rows.Where(static row => !row.IsUnusual).ToArray() : rows;
        _monitor.Lessons.Learn(level, isYoung ? TimeSpread.Of(usual, UsualBehaviour.FewestForRange) : usual);
    }

    private async Task AskAsync(CancellationToken cancellationToken)
    {
        if (!_hasBegunToAsk)
        {
            _monitor.Requests.BeginToAsk(await _questions.LoadAsync(cancellationToken));
            _hasBegunToAsk = true;
        }

        if (_monitor.Model.IsUnjudged)
        {
            _monitor.Model.Judge(await _labelled.HeldAsideAsync(cancellationToken));
        }
    }

    private async Task StoreAsync(LiveOutput output, CancellationToken cancellationToken)
    {
        // The webhooks come first. After a kill between the two writes, the broker repeats the reading.
        await (output.Receipts is null ? Task.CompletedTask : _host.Notifier?.StoreAsync() ?? Task.CompletedTask);
        if (output.Questions is { } asked)
        {
            await _questions.SaveAsync(asked, cancellationToken);
        }

        await _store.SaveAsync(_monitor.Terms.Dataset, output.Memories, cancellationToken);
        if (_held is not null && (!_held.IsHolding || output.Memories.Count > 0))
        {
            await _held.FlushAsync(cancellationToken);
        }
    }

    private async Task AddToHistoryAsync(LiveOutput output, CancellationToken cancellationToken)
    {
        if (output.Rows.Min(static one => one.Row.Arrival is null ? (DateTimeOffset?)null : one.Row.Time) is { } late)
        {
            await _hours.ReopenAsync(late, _host.Time.GetUtcNow(), _monitor.Count, cancellationToken);
        }

        await _history.AddAsync(output.Rows, cancellationToken);
        await _changes.AddAsync(output.Changes, _host.Time.GetUtcNow(), cancellationToken);
    }

    private async Task KeepAsync(LiveOutput output, CancellationToken cancellationToken)
    {
        var storing = StoreAsync(output, cancellationToken);
        await storing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // A broken disk must not hold up all further readings.
        if (output.Receipts is { } step && !storing.IsCanceled)
        {
            _monitor.Turns.Acknowledge(step);
        }

        await storing;
        _known.UnionWith(output.Memories.Where(static entry => entry.Memory is not null).Select(static entry => entry.Level));
        await AddToHistoryAsync(output, cancellationToken);
        foreach (var (level, from, to) in output.Causes)
        {
            await _history.MarkAsync(level, from, to, isUnusual: true, cancellationToken);
            await _usual.KeepAsync(level, cancellationToken);
        }

        await _shown.AddAsync(
            output.Posts.Where(static post => post.Shown is not null).Select(static post => (post.Level, post.Shown!)),
            cancellationToken
        );
        foreach (var (level, _) in output.Memories.Where(static entry => entry.Memory is null))
        {
            _known.Remove(level);
            await _history.DropAsync(level, cancellationToken);
            await _hours.DropAsync(level, cancellationToken);
            await _shown.DropAsync(level, cancellationToken);
            await _changes.DropAsync(level, cancellationToken);
            await _samples.DropAsync(level, cancellationToken);
            await new LastAnswers(_host.State, _monitor.Terms.Dataset).DropAsync(level, cancellationToken);
        }
    }
}
