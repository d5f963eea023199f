using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>Trains and scores with a user's own loop, and checks that the loop does what the job's methods need.</summary>
internal sealed class LocalLoop(RoleContext context, ILoop loop)
{
    private const int NamesShown = 3;

    private readonly HashSet<string> _warnings = new(StringComparer.Ordinal);

    /// <summary>The number of rows that the loop learns from.</summary>
    public int Rows => (int)loop.Offer.Rows;

    private string Trainer => context.Job.Model?.Trainer ?? "";

    /// <summary>Checks that the worker's loop fits the model, and loads the whole file into it.</summary>
    /// <exception cref="ModelMismatchException">The loop lacks a tensor of the file, or has another shape.</exception>
    public static async Task<LocalLoop> OpenAsync(RoleContext context, OwnModel model, CancellationToken cancellationToken)
    {
        var loop = context.OwnLoop ?? throw new TopologyException($"{context.Worker.Id} has no loop; run it with JobRunner");
        var local = new LocalLoop(context, loop);
        if (loop.Offer.Rows is < 1 or > int.MaxValue)
        {
            throw local.Failed($"has {loop.Offer.Rows} rows, but needs 1 to {int.MaxValue}; check its data");
        }

        WeightFiles.RequireFit(model.File.Header, loop.Offer.Tensors, $"the trainer '{local.Trainer}' of {context.Worker.Id}");
        local.WarnOfOwnTensors(model);
        await loop.LoadAsync(model, cancellationToken);
        return local;
    }

    /// <summary>Trains for one round from <paramref name="values"/>, and writes the change.</summary>
    /// <exception cref="UserCodeException">The loop has failed, or does not help as the job's methods need it.</exception>
    public TrainingResult Train(
        int round,
        ulong seed,
        ReadOnlyMemory<float> values,
        Memory<float> change,
        CancellationToken cancellationToken
    )
    {
        var training = ClientStep.With(context.Job.Optimizer, context.Training);
        var terms = new TrainerRound
        {
            Number = round,
            Seed = (int)(seed & int.MaxValue),
            LearningRate = training.LearningRate * (training.LearningRateDecay?.ShareIn(round, context.Job.Rounds.Count) ?? 1),
            Epochs = training.Epochs,
            BatchSize = training.BatchSize,
            Proximal = training.Proximal,
            Cancellation = cancellationToken,
        };
        var report = loop.Train(terms, values, change);
        if (training.Proximal > 0 && !report.HasReadProximal)
        {
            throw Failed(
                "has not read the round's proximal, so it leaves out the job's proximal term; add the term to its loss, or use fedavg"
            );
        }

        return new(Rows, StepsOf(report), LossOf(report));
    }

    /// <summary>Scores a model; null if the loop gives no score, or if the score must stay on this gateway.</summary>
    /// <exception cref="UserCodeException">The loop has failed, or names no rows.</exception>
    public async Task<HeldScore?> ScoreAsync(string run, ReadOnlyMemory<float> values, CancellationToken cancellationToken)
    {
        if (!loop.Offer.CanEvaluate)
        {
            return null;
        }

        var numbers = await context.Compute.RunAsync(
            context.Training.Threads,
            () => loop.Evaluate(values, cancellationToken),
            cancellationToken
        );
        if (!numbers.TryGetValue("rows", out var rows) || !double.IsInteger(rows) || rows is < 0 or > int.MaxValue)
        {
            throw Failed("gives a score without a whole number of rows; return rows beside the other numbers");
        }

        var score = rows > 0 ? new HeldScore(run, (long)rows, 0, null, null) { Named = SumsOf(numbers, (long)rows) } : null;
        if (score?.Named is not { } sums || !HeldScores.IsSecret(context.Job))
        {
            return score;
        }

        var (accuracy, loss, metrics) = NamedSum.MeansOf(sums);
        context.LogLocally($"{OwnMetrics.TextOf(accuracy, loss, metrics)} on its own {score.Rows} rows");
        return null;
    }

    private Dictionary<string, NamedSum> SumsOf(IReadOnlyDictionary<string, double> numbers, long rows)
    {
        var given = numbers.Where(static number => number.Key != "rows").ToList();
        var sums = NamedSum.Bounded(given.Select(number => KeyValuePair.Create(number.Key, new NamedSum(rows, number.Value * rows))));
        if (given.Select(static number => number.Key).Where(name => !sums.ContainsKey(name)).ToList() is [_, ..] dropped)
        {
            WarnOnce(
                nameof(SumsOf),
                $"its score leaves out {Listed(dropped)}. Beside loss and accuracy, it keeps {OwnMetrics.MaxCount} finite numbers "
                    + $"with names of 1 to {OwnMetrics.LongestName} plain characters"
            );
        }

        if (context.Job.Rounds.EarlyStop > 0 && !numbers.ContainsKey(NamedSum.Loss))
        {
            WarnOnce(nameof(RoundSpec.EarlyStop), "its score has no loss, so it does not count for rounds.earlyStop");
        }

        return sums;
    }

    private int StepsOf(LoopReport report) =>
        report.Numbers.TryGetValue("steps", out var steps) && double.IsInteger(steps) && steps is >= 1 and <= int.MaxValue ? (int)steps
        : context.Job.Optimizer.Kind == OptimizerSpec.FedNova
            ? throw Failed("has not reported its steps, which fednova needs; report their number, from 1, in each round")
        : 1;

    private double LossOf(LoopReport report) =>
        report.Numbers.TryGetValue(NamedSum.Loss, out var loss) ? loss
        : context.Job.Graph.Channels.Any(static channel => channel.Selector.Kind == SelectorSpec.PowerOfChoice)
            ? throw Failed("has not reported its loss, which power-of-choice needs; report it in each round")
        : double.NaN;

    private void WarnOfOwnTensors(OwnModel model)
    {
        var shared = model.File.Header.Entries.Select(static entry => entry.Name);
        if (loop.Offer.Tensors.Select(static tensor => tensor.Name).Except(shared, StringComparer.Ordinal).ToList() is [_, ..] own)
        {
            WarnOnce(nameof(WarnOfOwnTensors), $"the model file lacks {Listed(own)}, so these tensors stay on this worker");
        }
    }

    private void WarnOnce(string topic, string text)
    {
        if (_warnings.Add(topic))
        {
            context.Observer.Say(context.Worker.Id, $"warning: trainer '{Trainer}': {text}");
        }
    }

    private static string Listed(List<string> names) =>
        string.Join(", ", names.Take(NamesShown).Select(static name => $"'{Excerpt.Of(name)}'"))
        + (names.Count > NamesShown ? $" and {names.Count - NamesShown} more" : "");

    private UserCodeException Failed(string what) =>
        new(BuiltInKinds.Trainer, Trainer, $"{context.Worker.Id}: the trainer '{Trainer}' {what}");
}
