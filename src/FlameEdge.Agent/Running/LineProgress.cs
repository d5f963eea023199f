using FlameEdge.Methods;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Running;

/// <summary>Prints progress as lines, for pipes, logs and scripts.</summary>
/// <remarks>A job with an early stop gets a line now and then. Others get one for each round, which scripts wait for.</remarks>
internal sealed class LineProgress(TextWriter output, JobPlan plan) : IJobObserver
{
    private const int RoundsApart = 10;
    private const double SecondsApart = 10;

    private readonly Lock _gate = new();
    private readonly Dictionary<WorkerId, (int Round, double SecondsSince)> _shown = [];

    public void Say(WorkerId worker, string line) => Write($"{worker}: {line}");

    public void Say(string line) => Write(line);

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        if (IsDue(worker, round))
        {
            Write(plan.Servers.Count > 1 ? $"{worker}: {Line(round)}" : Line(round));
        }
    }

    public void RoundScored(WorkerId worker, RoundResult round)
    {
        if (round.BestRound is not null || !IsShown(worker, round))
        {
            return;
        }

        Write(
            $"{(plan.Servers.Count > 1 ? $"{worker}: " : string.Empty)}round {round.Round}/{plan.Job.Rounds.Count} scored by its "
                + $"gateways: {ScoreOf(round)}"
        );
    }

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Progress within a round would print too many lines.
    }

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        if (end.Reason is not null)
        {
            Write($"{worker}: {end.State}: {end.Reason}");
        }
    }

    public string Line(RoundResult round)
    {
        var counted = round.Verdicts.Count(verdict => verdict.Verdict == Verdict.Counted);
        var others = round
            .Verdicts.Where(verdict => verdict.Verdict != Verdict.Counted)
            .Take(3)
            .Select(verdict => $"{verdict.Worker} {verdict.Verdict}")
            .ToList();
        var note =
            (round.Outcome == RoundOutcome.NoQuorum ? "  no quorum" : string.Empty)
            + (
                others.Count == 0
                    ? string.Empty
                    : $"  ({string.Join(", ", others)}{(round.Verdicts.Count - counted > 3 ? ", …" : string.Empty)})"
            );
        return $"round {round.Round}/{plan.Job.Rounds.Count}  {ScoreOf(round)}  "
            + $"workers {counted}/{round.Verdicts.Count}  up {Figures.Bytes(round.BytesUp)}  down "
            + $"{Figures.Bytes(round.BytesDown)}  {Figures.Seconds(round.Seconds)}{note}";
    }

    // The score of an own loop arrives with the next round, so its round first shows the loss in training.
    private string ScoreOf(RoundResult round) =>
        plan.Job.Method is SolvedLayer && round.EvaluationRows is null ? "solved from sums"
        : plan.Job.Rounds.WithHeldOut > 0 && round.EvaluationRows is null ? $"training loss {Figures.Score(round.TrainingLoss)}"
        : plan.Job.Method.Scoring != ScoringMode.ByUserCode ? $"{Figures.Score(plan.Job, round)}  loss {Figures.Score(round.Loss)}"
        : round.EvaluationRows is null ? $"training loss {OwnMetrics.TextOf(round.TrainingLoss)}"
        : Figures.Score(plan.Job, round);

    private bool IsShown(WorkerId worker, RoundResult round)
    {
        lock (_gate)
        {
            return plan.Job.Rounds.EarlyStop == 0
                || round.Round % RoundsApart == 0
                || _shown.GetValueOrDefault(worker).Round == round.Round;
        }
    }

    private bool IsDue(WorkerId worker, RoundResult round)
    {
        lock (_gate)
        {
            var isDue =
                !_shown.TryGetValue(worker, out var last)
                || IsShown(worker, round)
                || last.SecondsSince + round.Seconds >= SecondsApart
                || round.Verdicts.Any(static verdict => verdict.Verdict != Verdict.Counted);
            _shown[worker] = isDue ? (round.Round, 0) : (last.Round, last.SecondsSince + round.Seconds);
            return isDue;
        }
    }

    private void Write(string line)
    {
        lock (_gate)
        {
            output.WriteLine(line);
            output.Flush();
        }
    }
}
