using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Metrics;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Methods;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Reads what a job's top workers publish about its rounds and its end.</summary>
internal sealed class TopReports(JobRecord record, WorkerPlaces places, ResultWorkers results)
{
    private readonly ReportedRounds _rounds = new(record.Job);
    private readonly Dictionary<string, TopAggregatorReport> _states = new(StringComparer.Ordinal);

    /// <summary>The end that these workers of one result have reported. One member of a ring that has completed is enough.</summary>
    public TopAggregatorReport? EndOf(IEnumerable<WorkerRecord> tops) =>
        tops.Where(static top => top.Phase == WorkPhase.Done)
            .Select(top => _states.GetValueOrDefault(top.Id))
            .Where(static report => report?.State is "completed" or "failed")
            .MaxBy(static report => report?.State == "completed");

    public void Clear() => _states.Clear();

    public void Take(string agent, TopAggregatorReport report)
    {
        var tops = record.Workers.FindAll(worker =>
            worker.Agent == agent && places.Reading.IsTop(worker) && worker.Phase is not null && report.Worker == worker.Id
        );
        if (tops.TrueForAll(results.HasBegunAfterEnd))
        {
            return;
        }

        _rounds.Take(agent, report);
        record.HasLearned |= report.Outcome == "completed";
        var named = tops.Select(top => results.Of(top.Id)).Distinct().ToList();
        NoteRound(named is [var only] ? only : null, report.Round);
        if (report.State is not null)
        {
            // After a restart the retained round may arrive later than the retained state.
            tops.ForEach(top => _states[top.Id] = report);
        }

        var isKept = false;
        if (named is [{ } result])
        {
            var run = result.Run;
            isKept = KeepsWholeScore(result, report);
            var score = ModelScore.Of(report.Accuracy, report.Numbers, report.Loss, report.EvaluationRows, report.Coverage);
            run.Score = isKept ? run.Score : score ?? run.Score;
            run.FormerScore = ModelScore.Of(report.FormerAccuracy, report.FormerNumbers, coverage: report.FormerCoverage)
                ?? run.FormerScore;
        }

        if (named.Contains(record.Results[0]) && !isKept)
        {
            TakeScores(report);
        }
    }

    /// <summary>Notes a reported round. It is limited to the job's number of rounds, because an agent may report any number.</summary>
    public void NoteRound(ResultRecord? result, int? reported)
    {
        var round = Math.Min(reported ?? 0, places.Reading.Job?.Rounds.Count ?? 0);
        record.Round = Math.Max(record.Round, round);
        result?.Run.Round = Math.Max(result.Run.Round, round);
    }

    // A partial score never replaces a whole one, which is marked with its round instead. The run's result always gets its own score.
    private bool KeepsWholeScore(ResultRecord result, TopAggregatorReport report)
    {
        var run = result.Run;
        if (ScoreCoverage.Checked(report.Coverage) is not { } coverage)
        {
            return false;
        }

        if (!coverage.IsPartial || report.IsLastScore == true || run.WholeScoreRound is not { } round)
        {
            run.WholeScoreRound = coverage.IsPartial ? null : report.Round;
            return false;
        }

        if (report.Round > round && run.Score is { Coverage: { } ofRun } score)
        {
            run.Score = score with { Coverage = ofRun with { Round = round } };
        }

        if (report.Round > round && result == record.Results[0] && record.Coverage is { } ofJob)
        {
            record.Coverage = ofJob with { Round = round };
        }

        return true;
    }

    // The job's status has the scores of its first result.
    private void TakeScores(TopAggregatorReport report)
    {
        if (report.State is not null)
        {
            record.Importance = report
                .Importance?.Where(static one => one is { Feature: not null, Share: >= 0 and <= 1 })
                .Take(FeatureShare.MaxPosted)
                .ToList();
            record.Delays = report
                .Delays?.Where(static one => one is { Worker: not null, Rounds: > 0, Seconds: > 0 })
                .Take(WorkerDelay.MaxNamed)
                .ToList();
        }

        if (report.EvaluationRows > 0 && places.Reading.Job?.Method.Scoring == ScoringMode.ByUserCode)
        {
            record.Accuracy = report.Accuracy is >= 0 and <= 1 ? report.Accuracy : null;
            record.Loss = report.Loss is { } loss && double.IsFinite(loss) ? loss : null;
            record.Metrics = OwnMetrics.Checked(report.Metrics);
        }
        else if (report.Accuracy is >= 0 and <= 1)
        {
            record.Accuracy = report.Accuracy;
            record.Matrix = report.Matrix;
        }
        else if (report.Numbers is { Count: > 0 } numbers && numbers.All(static number => number is { Label: not null, Mae: >= 0 }))
        {
            record.Numbers = numbers;
        }
        else
        {
            return;
        }

        record.EvaluationRows = report.EvaluationRows;
        record.Coverage = ScoreCoverage.Checked(report.Coverage);
    }
}
