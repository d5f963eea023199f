using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>
/// Publishes the summary, the state and the newest round of a job on its topics, and the verdicts of each round as events.
/// </summary>
internal sealed class JobNotices : IJobObserver, IAsyncDisposable
{
    private const int ListedInRound = 20;
    private const int VerdictsPerEvent = 100;
    private const int ShareDecimals = 4;

    // A character takes up to six bytes as JSON, and a retained notice holds 4 KiB.
    private const int LongestReason = 600;

    // Each round has its own notice, so the state "running" is published at most this often.
    private const double SecondsBetweenStates = 1;
    private double _secondsSinceState = SecondsBetweenStates;
    private readonly NoticeQueue _queue;
    private readonly JobPlan _plan;

    /// <param name="bulletin">Publishes the messages.</param>
    /// <param name="plan">The job.</param>
    /// <param name="agent">The agent under whose name they are published.</param>
    /// <param name="announcesSpec">False if a controller publishes the job's summary.</param>
    /// <param name="announcesStart">False for a worker that reports only while the first of its peers is offline.</param>
    public JobNotices(IBulletin bulletin, JobPlan plan, AgentId agent, bool announcesSpec = true, bool announcesStart = true)
    {
        _plan = plan;
        _queue = new NoticeQueue(bulletin, plan.Job.Name, agent);
        if (announcesSpec)
        {
            var spec = new SpecNotice(
                plan.Job.Name.Value,
                plan.Job.Title,
                plan.Job.Rounds.Count,
                plan.Workers.CountBy(worker => worker.Role.Value).ToDictionary()
            );
            Post(BulletinKind.Spec, JsonSerializer.SerializeToUtf8Bytes(spec, NoticeJson.Default.SpecNotice));
        }

        if (announcesStart)
        {
            State(new StateNotice("running", 0, plan.Job.Rounds.Count, null, null));
        }
    }

    /// <inheritdoc/>
    public void Say(WorkerId worker, string line)
    {
        // Log lines are not published here.
    }

    /// <summary>The aggregator whose rounds are published if several run in this process; null to publish those of any worker.</summary>
    public WorkerId? Only { get; init; }

    /// <inheritdoc/>
    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        if (!IsPublished(worker))
        {
            return;
        }

        Post(worker, round);
        foreach (var page in round.Verdicts.Chunk(VerdictsPerEvent))
        {
            Post(
                BulletinKind.Event,
                JsonSerializer.SerializeToUtf8Bytes(
                    new VerdictsEvent("verdicts", round.Round, [.. page.Select(Short)]),
                    NoticeJson.Default.VerdictsEvent
                )
            );
        }

        _secondsSinceState += round.Seconds;
        if (_secondsSinceState >= SecondsBetweenStates)
        {
            _secondsSinceState = 0;
            State(new StateNotice("running", round.Round, _plan.Job.Rounds.Count, null, null) { Worker = worker.Value });
        }
    }

    /// <inheritdoc/>
    public void RoundScored(WorkerId worker, RoundResult round)
    {
        if (IsPublished(worker))
        {
            Post(worker, round);
        }
    }

    /// <inheritdoc/>
    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Progress changes too often to be published.
    }

    /// <inheritdoc/>
    public void JobEnded(WorkerId worker, JobEnd end)
    {
        if (!IsPublished(worker))
        {
            return;
        }

        var reason = RetainedForm.Cut(end.Reason, LongestReason);
        var round = _plan.Job.Method.Learns ? end.Rounds.Count : 0;
        var bare = new StateNotice(end.State, round, _plan.Job.Rounds.Count, end.Run, reason)
        {
            Worker = worker.Value,
            FormerAccuracy = end.Start?.Accuracy,
            FormerCoverage = end.Start?.Coverage,
        };
        var scored = bare with { FormerNumbers = end.Start?.Numbers };
        var whole = scored with { Importance = end.Importance?.Take(FeatureShare.MaxPosted).Select(Short).ToList() };
        var timed = whole with { Delays = end.Delays?.Take(WorkerDelay.MaxNamed).ToList() };
        Post(BulletinKind.State, RetainedForm.FirstThatFits([() => Json(timed), () => Json(whole), () => Json(scored), () => Json(bare)]));
    }

    /// <summary>Publishes the remaining messages, within a time limit.</summary>
    public ValueTask DisposeAsync() => _queue.DisposeAsync();

    /// <inheritdoc cref="NoticeQueue.FinishAsync"/>
    internal Task FinishAsync(CancellationToken cancellationToken) => _queue.FinishAsync(cancellationToken);

    // Rounded for people to read. The round's record keeps all digits.
    private static WorkerVerdict Short(WorkerVerdict verdict) =>
        verdict.Loss is { } loss && double.IsFinite(loss)
            ? verdict with
            {
                Loss = double.Parse(loss.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture),
            }
            : verdict;

    private static FeatureShare Short(FeatureShare feature) => feature with { Share = Math.Round(feature.Share, ShareDecimals) };

    private bool IsPublished(WorkerId worker) => Only is null || worker == Only;

    private void Post(WorkerId worker, RoundResult round)
    {
        var others = round.Verdicts.Where(verdict => verdict.Verdict != Verdict.Counted).ToList();
        var notice = new RoundNotice(
            round.Round,
            _plan.Job.Rounds.Count,
            round.Outcome,
            round.Accuracy,
            round.Loss,
            Math.Round(round.Seconds, 3),
            round.BytesUp,
            round.BytesDown,
            round.Verdicts.Count - others.Count,
            round.Verdicts.Count,
            [.. others.Take(ListedInRound).Select(verdict => new NotCounted(verdict.Worker, verdict.Verdict))]
        )
        {
            Worker = worker.Value,
            FormerAccuracy = round.Start?.Accuracy,
            FormerNumbers = round.Start?.Numbers,
            FormerCoverage = round.Start?.Coverage,
            EvaluationRows = round.EvaluationRows,
            Coverage = round.Coverage,
            IsLastScore = round.IsLastScore ? true : null,
            Metrics = round.Metrics,
            Matrix = round.Matrix,
            Numbers = round.AsFormer().Numbers, // The matrices of the measured values would not fit the message.
        };
        Post(BulletinKind.Round, Fit(notice));
    }

    // If the notice is too large, the matrix is dropped first, then the lists.
    private static byte[] Fit(RoundNotice notice)
    {
        return RetainedForm.FirstThatFits([
            () => Json(notice),
            () => Json(notice with { Matrix = notice.Matrix?.WithoutCounts() }),
            () => Json(notice with { Matrix = null }),
            () => Json(notice with { Matrix = null, NotCounted = [] }),
            () => Json(notice with { Matrix = null, NotCounted = [], FormerNumbers = null }), // Names may be long.
            () => Json(notice with { Matrix = null, NotCounted = [], FormerNumbers = null, Numbers = null, Metrics = null }),
        ]);

        static byte[] Json(RoundNotice form) => JsonSerializer.SerializeToUtf8Bytes(form, NoticeJson.Default.RoundNotice);
    }

    private static byte[] Json(StateNotice notice) => JsonSerializer.SerializeToUtf8Bytes(notice, NoticeJson.Default.StateNotice);

    private void State(StateNotice notice) => Post(BulletinKind.State, Json(notice));

    private void Post(BulletinKind kind, byte[] json) => _queue.Post(kind, json);
}

/// <summary>A job in brief.</summary>
/// <param name="Job">Name of the job in topics.</param>
/// <param name="Title">Name of the job, as its author wrote it.</param>
/// <param name="Rounds">Number of rounds.</param>
/// <param name="Workers">Number of workers by role.</param>
internal sealed record SpecNotice(string Job, string Title, int Rounds, Dictionary<string, int> Workers);

/// <summary>The state of a job that <c>run</c> started.</summary>
/// <param name="State"><c>running</c>, <c>completed</c> or <c>failed</c>.</param>
/// <param name="Round">The last completed round.</param>
/// <param name="Rounds">Number of rounds of the job.</param>
/// <param name="Run">Name of the run, once it is over.</param>
/// <param name="Reason">Why it failed, or the doubts about its model.</param>
internal sealed record StateNotice(string State, int Round, int Rounds, string? Run, string? Reason)
{
    /// <summary>The top worker that reports this. The aggregators of several groups may share an agent.</summary>
    public string? Worker { get; init; }

    /// <summary>Accuracy of the learned model that the run started from, on this run's rows.</summary>
    public double? FormerAccuracy { get; init; }

    /// <summary>Errors of that model in each measured value, on this run's rows.</summary>
    public IReadOnlyList<NumberScore>? FormerNumbers { get; init; }

    /// <summary>How many trainers have scored that model. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? FormerCoverage { get; init; }

    /// <summary>The ten features that boosted trees learned most from, once the run is over. Left out if they do not fit.</summary>
    public IReadOnlyList<FeatureShare>? Importance { get; init; }

    /// <summary>The three workers that delayed the rounds most, once the run is over. Left out if they do not fit.</summary>
    public IReadOnlyList<WorkerDelay>? Delays { get; init; }
}

/// <summary>The newest round in brief.</summary>
/// <param name="Round">Number of the round, from 1; 0 in a job that only scores a model.</param>
/// <param name="Rounds">Number of rounds of the job.</param>
/// <param name="Outcome">How the round ended.</param>
/// <param name="Accuracy">Accuracy of the new model, from 0 to 1.</param>
/// <param name="Loss">Loss of the new model on the same rows.</param>
/// <param name="Seconds">Duration of the round.</param>
/// <param name="BytesUp">Bytes that the top aggregator received.</param>
/// <param name="BytesDown">Bytes that the top aggregator sent. A message to many workers counts once.</param>
/// <param name="Counted">Number of updates in the model.</param>
/// <param name="Workers">Number of workers that could send an update.</param>
/// <param name="NotCounted">Workers without an update in the model, at most 20.</param>
public sealed record RoundNotice(
    int Round,
    int Rounds,
    RoundOutcome Outcome,
    double? Accuracy,
    double? Loss,
    double Seconds,
    long BytesUp,
    long BytesDown,
    int Counted,
    int Workers,
    IReadOnlyList<NotCounted> NotCounted
)
{
    /// <summary>The top worker that reports this. The aggregators of several groups may share an agent.</summary>
    public string? Worker { get; init; }

    /// <summary>Accuracy of the learned model that the run started from, on this run's rows.</summary>
    public double? FormerAccuracy { get; init; }

    /// <summary>Errors of that model in each measured value, on this run's rows.</summary>
    public IReadOnlyList<NumberScore>? FormerNumbers { get; init; }

    /// <summary>How many trainers have scored that model. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? FormerCoverage { get; init; }

    /// <summary>Number of rows that the accuracy was measured on.</summary>
    public int? EvaluationRows { get; init; }

    /// <summary>How many trainers these rows are from. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary><c>true</c> if the run has ended, and this message brings the score of its result.</summary>
    public bool? IsLastScore { get; init; }

    /// <summary>Scores of each class. Left out if it does not fit.</summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>Errors in each measured value, in a job with <c>predict: number</c>.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>The other numbers of an own loop, by name. Left out if they do not fit.</summary>
    public IReadOnlyDictionary<string, double>? Metrics { get; init; }
}

/// <summary>A worker whose update is not in the model.</summary>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Verdict">Why its update was not counted.</param>
public sealed record NotCounted(string Worker, Verdict Verdict);

/// <summary>The verdict on each worker in a round. One message lists at most 100 workers.</summary>
/// <param name="Event">Always <c>verdicts</c>.</param>
/// <param name="Round">Number of the round.</param>
/// <param name="Verdicts">The workers with their verdicts.</param>
public sealed record VerdictsEvent(string Event, int Round, IReadOnlyList<WorkerVerdict> Verdicts);

/// <summary>JSON of notices, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SpecNotice))]
[JsonSerializable(typeof(StateNotice))]
[JsonSerializable(typeof(RoundNotice))]
[JsonSerializable(typeof(VerdictsEvent))]
internal sealed partial class NoticeJson : JsonSerializerContext;
