using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Agreement;

/// <summary>
/// One worker's part in the agreement on a job's data, before its role starts. Trainers send reports, aggregators merge or forward them,
/// and all load their rows by the answer.
/// </summary>
internal sealed partial class DataAgreement(
    JobPlan plan,
    WorkerPlan worker,
    IReadOnlyDictionary<ChannelName, IChannel> channels,
    IDescribedDatasets datasets,
    IStateStore state,
    TimeProvider time,
    IJobObserver observer,
    ILogger logger
) : IAsyncDisposable
{
    /// <summary>The event name of a logged warning about data.</summary>
    public const string WarningEvent = "DataWarning";

    private static readonly Dictionary<string, string> s_noRefusals = new(StringComparer.Ordinal);
    private readonly Dictionary<ChannelName, IChannel> _agreed = new(channels);
    private readonly DescriptionStore _store = new(state, worker.Id.Value);
    private readonly CommonScale _scale = new(plan, datasets);
    private readonly ConcurrentDictionary<string, bool> _warned = new(StringComparer.Ordinal);
    private GroupReports? _group;
    private DescriptionRequest? _request;
    private SourceReport? _own;
    private bool _knowsScales;

    /// <summary>The worker's channels, as its role uses them.</summary>
    public IReadOnlyDictionary<ChannelName, IChannel> Channels => _agreed;

    /// <summary>The description that the workers agreed on; null if each agent uses only its own file.</summary>
    public DataDescription? Description { get; private set; }

    /// <summary>The model that this worker is to start from.</summary>
    public required RunOrigin Origin { get; init; }

    /// <summary>Writes to the gateway's own log, which is not published; null outside an agent.</summary>
    public Action<WorkerId, string>? LocalLog { get; init; }

    /// <summary>The data reports that have arrived from the workers below.</summary>
    public IReadOnlyList<SourceReport> Reports => [.. (_group?.Reports ?? []).Select(report => report.By(Rules))];

    /// <summary>The workers that did not join in time.</summary>
    public IReadOnlySet<WorkerId> Missed => _group?.Missed ?? new HashSet<WorkerId>();

    private JobSpec Job => plan.Job;

    private int Rules => Description?.Rules ?? DataRules.Former;

    // With privacy or secure aggregation, agents send nothing about their data.
    private bool IsSecret => HeldScores.IsSecret(Job);

    // The predictor and the class weights need the reports, even if the job settles the data. A secret job may need a scale from above.
    private bool AlwaysAsks => _knowsScales && (!IsSecret || SecretScale.IsOfEvaluation(plan));

    private Action<WorkerId, string>? SecretLog => IsSecret ? LocalLog : null;

    /// <summary>Runs the agreement, if the job needs one.</summary>
    /// <exception cref="DatasetException">The worker's data cannot be read, or contradict those of the others.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await AgreeAsync(cancellationToken);
        if (_own?.By(Rules) is { } report)
        {
            if (Description is { Rules: DataRules.Former } && (_own.Current is not null || _own.IsRefused || _own.Report.DependsOnRules))
            {
                LogFormer(logger, worker.Id.Value);
            }

            (SecretLog ?? observer.Say)(worker.Id, DataLine.Of(report, Description));
            if (SecretLog is null)
            {
                observer.Happened(worker.Id, DataEvent.Of(worker.Id, report.Report, Description));
            }
        }
    }

    private async Task AgreeAsync(CancellationToken cancellationToken)
    {
        var upper = ChannelOf(FunctionTags.Fetch);
        var lower = ChannelOf(FunctionTags.Distribute);
        var equals = ChannelOf(FunctionTags.RingAllReduce) ?? ChannelOf(FunctionTags.Exchange);
        _knowsScales = await _store.KnowsScalesAsync(cancellationToken);
        var agrees = DataOpenness.MayBeOpen(plan) || AlwaysAsks || (_knowsScales && DefaultScale.IsOffered(Job));
        if (!agrees || (upper ?? lower ?? equals) is null)
        {
            await DescribeAloneAsync(cancellationToken);
            return;
        }

        if (equals is not null)
        {
            await AgreeAmongEqualsAsync(equals, upper, cancellationToken);
        }
        else if (lower is null)
        {
            await ReportAsync(upper!, cancellationToken);
        }
        else if (upper is null)
        {
            await MergeAsync(lower, cancellationToken);
        }
        else
        {
            await HandOnAsync(upper, lower, cancellationToken);
        }

        if (Description is null && !DataOpenness.MayBeOpen(plan))
        {
            // The run began without reports, perhaps on another gateway.
            await DescribeAloneAsync(cancellationToken);
        }
    }

    /// <summary>Loads a dataset by the agreed description.</summary>
    public async Task<Dataset> LoadAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        var loaded = await _scale.LoadAsync(dataset, Description, cancellationToken);
        WarnOnce(loaded.Warnings);
        return loaded.Rows;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await (_request?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_group?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private IChannel? ChannelOf(string tag) =>
        Job.Graph.Channels.FirstOrDefault(spec => spec.Has(worker.Role, tag) && _agreed.ContainsKey(spec.Name)) is { } found
            ? _agreed[found.Name]
            : null;

    private AgreeingChannel Open(IChannel channel, string mark)
    {
        var agreeing = new AgreeingChannel(channel, mark, time);
        _agreed[channel.Endpoint.Channel] = agreeing;
        return agreeing;
    }

    private async Task<SourceReport?> SurveyAsync(DatasetId? id, CancellationToken cancellationToken)
    {
        var found = id is { } known ? await SurveyAsync(Job.Datasets[known], cancellationToken) : null;
        if (id == worker.Dataset)
        {
            _own = found;
        }

        return found;
    }

    // It is possible that no agent has all files of a pool, so each agent reports the sums of its own files.
    private async Task<SourceReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        var offers = dataset.OffersScale && _knowsScales;
        var hasSums = dataset.IsScored ? offers && SecretScale.IsOfEvaluation(plan) : offers || !IsSecret;
        var found = await BothRules.SurveyAsync(datasets, dataset with { ReportsSums = hasSums, OffersScale = offers }, cancellationToken);
        if (found is not null && _knowsScales)
        {
            // The aggregator cannot refuse a trainer that comes late or sends no report.
            DataRefusals.RequireSameUnits(found.By(DataRules.Current).Report);
        }

        WarnOnce((found?.By(DataRules.Current).Report.FloorNotes ?? []).Select(note => $"{dataset.Id} on {worker.RunsOn}: {note}."));
        return found?.With(report => CanoeClasses.AddTo(SecretScale.Withhold(plan, report), Job));
    }

    // The worker's own sums are left out, because they would give it a different scale.
    private async Task DescribeAloneAsync(CancellationToken cancellationToken)
    {
        var dataset = worker.Dataset ?? (ChannelOf(FunctionTags.Distribute) is null ? null : Job.Evaluation);
        if (await SurveyAsync(dataset, cancellationToken) is { } report)
        {
            // A model file numbers the classes and categories itself. Otherwise those that the floor withholds must keep their places.
            var followsFile = await FollowsFileAsync(cancellationToken);
            var rules = await _store.RulesAsync(cancellationToken);
            var merged = BothRules.Merge(
                [(followsFile ? report : report.With(OwnNames.Restore)).With(LabelMerge.WithoutSums)],
                rules,
                ignoresCase: _knowsScales
            );
            var own = DescribedFigures.Without(merged.Description) with { SkipsFailedReads = _knowsScales };
            Description = followsFile
                ? await ContinueAsync(own, [report], cancellationToken)
                : await CompleteAsync(OwnNames.Withhold(own, report.By(rules).Report), cancellationToken);

            // One worker's rows do not show which classes are rare. A file that is only scored has its own weights.
            Description = Job.Rounds.Count == 0 ? Description : Description with { ClassWeights = null };
        }
    }

    // A worker that describes its data alone stores no description, so it must decide as it did at its first start.
    private async Task<bool> FollowsFileAsync(CancellationToken cancellationToken) =>
        Origin.HasFile && await _store.ReadsFilesAsync(cancellationToken);

    // A run that starts from a model keeps the model's classes, features and scale, as long as they cover the agents' data.
    private async Task<DataDescription> ContinueAsync(
        DataDescription present,
        IEnumerable<SourceReport> reports,
        CancellationToken cancellationToken
    )
    {
        var description = await Origin.DescribeAsync(present, reports, own => CompleteAsync(own, cancellationToken));
        foreach (var line in (description.Choices ?? []).Concat(description.Doubts ?? []))
        {
            observer.Say(worker.Id, line);
        }

        return description;
    }

    private async Task<DataDescription> CompleteAsync(DataDescription description, CancellationToken cancellationToken)
    {
        try
        {
            return await _scale.AddToAsync(description, new HashSet<string>(), cancellationToken);
        }
        catch (DatasetException error) when (IsSecret)
        {
            throw new DatasetException(
                $"{error.Message}. With privacy or secureAggregation, gateways report no sums of their rows: "
                    + "give mean and deviation, or use standardize: local.",
                error
            );
        }
    }

    // The part of a trainer.
    private async Task ReportAsync(IChannel channel, CancellationToken cancellationToken)
    {
        if (await OpenReportAsync(cancellationToken) is not { } report)
        {
            Open(channel, PeerCard.Settled);
            await DescribeAloneAsync(cancellationToken);
            return;
        }

        var card = new PeerCard(Job.CountsAlike ? 1 : report.Report.Rows);
        _request = new DescriptionRequest(Open(channel, PeerCard.Open), Job.Rounds, time, logger);
        Adopt(await _request.AskAsync(card, IsSecret ? [] : [report], cancellationToken));
        if (
            Description is null
            && (
                !IsOpen(report)
                || Job.Training.PredictsNumbers
                || Job.Method.NeedsDescription
                || (IsSecret && await FollowsFileAsync(cancellationToken))
            )
        )
        {
            // Without a description, files would be read by the former rules, which know no measured labels, trees or model files.
            await DescribeAloneAsync(cancellationToken);
        }
    }

    // The top aggregator decides alone, and stores its decision.
    private async Task MergeAsync(IChannel channel, CancellationToken cancellationToken)
    {
        _group = new GroupReports(plan, Open(channel, PeerCard.Agrees), time, logger);
        if (await GoOnAsync(_group, cancellationToken))
        {
            return;
        }

        await _group.GatherAsync(cancellationToken);
        var answer = await MergeAsync(_group.Reports, cancellationToken);
        if (answer.Description.Length > 0)
        {
            Description = DescriptionText.ReadDescription(answer.Description);
            await _store.WriteAsync(answer.Description, cancellationToken);
            CrashPoint.Reach("data-kept");
        }

        _group.Answer(answer.Description, answer.Refused);
        await _group.AwaitRingsLeavingAsync(cancellationToken);
    }

    private async Task<DataAnswer> MergeAsync(IReadOnlyList<SourceReport> devices, CancellationToken cancellationToken)
    {
        CrashPoint.Reach("data-gathered");
        List<SourceReport> reports =
        [
            .. devices,
            .. EvaluationData.SpecOf(plan) is { } scored && await SurveyAsync(scored, cancellationToken) is { } evaluation
                ? [evaluation]
                : Array.Empty<SourceReport>(),
        ];
        if (reports.Count == 0)
        {
            return DataAnswer.Own;
        }

        var merged = BothRules.Merge(reports, DataRules.Current);
        var areAll = reports
            .Select(static report => report.From)
            .ToHashSet(StringComparer.Ordinal)
            .IsSupersetOf(plan.Workers.Select(static other => other.Dataset?.Value).OfType<string>());
        var unknown = IgnoredColumns.Check([.. reports.Select(report => report.By(DataRules.Current).Report)], areAll);
        var description = await ContinueAsync(merged.Description, reports, cancellationToken);
        SourceReport[] taken =
        [
            .. reports.Where(report => !merged.Refused.ContainsKey(report.From)).Select(report => report.By(description.Rules)),
        ];
        DataRefusals.Check(Job, description, taken);
        var unscaled = PooledScale.Check(description, [.. taken.Select(static report => report.Report)]);
        WarnOnce(merged.Warnings.Append(unknown).Append(unscaled).OfType<string>());
        return new(DescriptionText.Write(description), merged.Refused);
    }

    // A middle aggregator sends its group's reports up, and forwards the answer down.
    private async Task HandOnAsync(IChannel above, IChannel below, CancellationToken cancellationToken)
    {
        _group = new GroupReports(plan, Open(below, PeerCard.Agrees), time, logger);
        await _group.GatherAsync(cancellationToken);
        _request = new DescriptionRequest(Open(above, PeerCard.Open), Job.Rounds, time, logger);
        var answer = await _request.AskAsync(new PeerCard(_group.Samples), _group.Reports, cancellationToken);
        Adopt(answer);
        answer ??= DataAnswer.Own;
        _group.Answer(answer.Description, answer.Refused);
        await _group.AwaitRingsLeavingAsync(cancellationToken);
    }

    // The lowest member of a ring merges the reports. If there is an aggregator above, that member asks it on behalf of the ring.
    private async Task AgreeAmongEqualsAsync(IChannel ring, IChannel? above, CancellationToken cancellationToken)
    {
        if (await OpenReportAsync(cancellationToken) is not { } report)
        {
            await DescribeAloneAsync(cancellationToken);
            return;
        }

        await (ring.Endpoint.Wanted?.AddAllAsync(cancellationToken) ?? Task.CompletedTask);
        _group = new GroupReports(plan, Open(ring, PeerCard.Open), time, logger);
        if (await GoOnAsync(_group, cancellationToken))
        {
            return;
        }

        var answer = await new RingAgreement((AgreeingChannel)_agreed[ring.Endpoint.Channel], _group, Job.Rounds, time).AgreeAsync(
            new PeerCard(Job.CountsAlike ? 1 : report.Report.Rows),
            report,
            reports => above is null ? MergeAsync(reports, cancellationToken) : AskAboveAsync(above, reports, cancellationToken),
            cancellationToken
        );
        Adopt(answer);
        if (answer.Description.Length > 0)
        {
            await _store.WriteAsync(answer.Description, cancellationToken);
            CrashPoint.Reach("data-kept");
        }

        _group.Answer(answer.Description, answer.Refused);
    }

    // A resumed run keeps its earlier decision. Returns false if the run is new.
    private async Task<bool> GoOnAsync(GroupReports members, CancellationToken cancellationToken)
    {
        if (await _store.ReadAsync(cancellationToken) is { } stored)
        {
            Description = DescriptionStore.Parse(stored);
            members.Answer(stored, s_noRefusals);
            return true;
        }

        if (!await new Checkpoints(state, worker.Id).AnyAsync(cancellationToken))
        {
            return false;
        }

        LogOlder(logger, worker.Id.Value);
        members.Answer([], s_noRefusals);
        return true;
    }

    private async Task<DataAnswer> AskAboveAsync(IChannel above, IReadOnlyList<SourceReport> reports, CancellationToken cancellationToken)
    {
        _request ??= new DescriptionRequest(Open(above, PeerCard.Open), Job.Rounds, time, logger);
        var card = new PeerCard(Job.CountsAlike ? 1 : reports.Sum(report => report.Report.Rows));
        var answer = await _request.AskAsync(card, IsSecret ? [] : reports, cancellationToken);

        // The role decides later which member represents the ring.
        await above.LeaveAsync(cancellationToken);
        return answer ?? DataAnswer.Own;
    }

    // The report that this worker must send; null if its own settings leave nothing open.
    private async Task<SourceReport?> OpenReportAsync(CancellationToken cancellationToken) =>
        await SurveyAsync(worker.Dataset, cancellationToken) is { } found
        && (AlwaysAsks || IsOpen(found) || DefaultScale.IsOffered(found.Report))
            ? found.With(report => report with { Source = $"{report.Source} on {worker.RunsOn}" })
            : null;

    private bool IsOpen(SourceReport own) => worker.Dataset is { } id && DataOpenness.IsOpen(Job, Job.Datasets[id], own.Report);

    private void Adopt(DataAnswer? answer)
    {
        if (worker.Dataset is { } dataset && answer?.Refused.GetValueOrDefault(dataset.Value) is { } reason)
        {
            throw new DatasetException(reason);
        }

        if (answer is null or { Description.Length: 0 })
        {
            if (DataOpenness.MayBeOpen(plan))
            {
                LogAlone(logger, worker.Id.Value, Job.Training.PredictsNumbers ? "features are" : "classes and features are");
            }

            return;
        }

        Description = DescriptionText.ReadDescription(answer.Description);
    }

    // The report on a file, its learned rows and its held-out rows all bring the same warnings.
    private void WarnOnce(IEnumerable<string> warnings)
    {
        foreach (var warning in warnings.Where(warning => _warned.TryAdd(warning, true)))
        {
            (SecretLog ?? ((_, line) => LogData(logger, line)))(worker.Id, warning);
        }
    }

    [LoggerMessage(EventName = WarningEvent, Level = LogLevel.Warning, Message = "{Line}")]
    private static partial void LogData(ILogger logger, string line);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker}: the aggregator merges no reports on data; {What} numbered by this gateway's file alone"
    )]
    private static partial void LogAlone(ILogger logger, string worker, string what);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker} reads its files by the rules of an older release, which began this run. "
            + "Columns of yes and no are left out, and rows are not sorted. Start a new run to change that."
    )]
    private static partial void LogFormer(ILogger logger, string worker);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{Worker} continues a run that has no common data description; each gateway uses only its own file"
    )]
    private static partial void LogOlder(ILogger logger, string worker);
}
