using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>Trains and scores with a user's own loop, and checks that the loop does what the job's methods need.</summary>
internal sealed class LocalLoop(RoleContext context, ILoop loop, ParameterLayout layout, TrainerCores cores)
{
    private const int NamesShown = 3;

    private readonly HashSet<string> _warnings = new(StringComparer.Ordinal);
    private readonly UnreadSettings _unread = new(context);
    private int _idleRounds;

    /// <summary>The number of rows that the loop learns from.</summary>
    public int Rows => (int)loop.Offer.Rows;

    private string Trainer => context.Job.Model?.Trainer ?? "";

    /// <summary>Checks that the worker's loop fits the model, and loads the file into it.</summary>
    /// <exception cref="ModelMismatchException">The loop lacks a tensor of the file, or has another shape or frozen base.</exception>
    public static async Task<LocalLoop> OpenAsync(
        RoleContext context,
        OwnModel model,
        TrainerCores cores,
        CancellationToken cancellationToken
    )
    {
        var loop = context.OwnLoop ?? throw new TopologyException($"{context.Worker.Id} has no loop; run it with JobRunner");
        var local = new LocalLoop(context, loop, model.Layout, cores);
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

        if (report.ChangedFrozen is { } frozen)
        {
            throw Failed(
                "has changed a frozen tensor: save the first weights while it is trainable, "
                    + "or name it under model.freeze to keep it local. "
                    + $"It is {PlainText.Of(PlainText.Cut(frozen, HeaderReader.LongestName))}"
            );
        }

        _unread.Add(report.Read);
        if (_unread.IsDue)
        {
            WarnOfUnreadSettings();
        }

        var result = new TrainingResult(Rows, StepsOf(report), LossOf(report));

        // One such round may be chance: the received model can be the best one for this site's rows.
        _idleRounds = change.Span.ContainsAnyExcept(0f) ? 0 : _idleRounds + 1;
        if (_idleRounds > 1)
        {
            WarnOnce(
                nameof(Train),
                $"round {round} has left its weights unchanged again; train the model that the loop was given, and not a copy",
                isOfData: true
            );
        }

        return result;
    }

    /// <summary>Scores a model; null if the loop gives no score, or if the score must stay on this gateway.</summary>
    /// <exception cref="UserCodeException">The loop has failed, or names no rows.</exception>
    public async Task<HeldScore?> ScoreAsync(string run, ReadOnlyMemory<float> values, CancellationToken cancellationToken)
    {
        if (!loop.Offer.CanEvaluate)
        {
            return null;
        }

        var numbers = await cores.RunAsync(() => loop.Evaluate(values, cancellationToken), cancellationToken);
        if (!numbers.TryGetValue("rows", out var rows) || !double.IsInteger(rows) || rows is < 0 or > int.MaxValue)
        {
            throw Failed("gives a score without a whole number of rows; return rows beside the other numbers");
        }

        var score = rows > 0 ? ScoreOf(run, numbers, (long)rows) : null;
        if (score?.Named is not { } sums || !HeldScores.IsSecret(context.Job))
        {
            return score;
        }

        var (accuracy, loss, metrics) = NamedSum.MeansOf(sums);
        context.LogLocally($"{OwnMetrics.TextOf(accuracy, loss, metrics)} on its own {score.Rows} rows");
        return null;
    }

    /// <summary>Ends the loop with the result that came with the job's end. Does nothing unless the job has completed.</summary>
    /// <param name="reader">Gives its buffer for the values.</param>
    public Task FinishAsync(EndHead? end, ReadOnlySequence<byte> body, ModelReader reader, CancellationToken cancellationToken)
    {
        if (end?.State != "completed")
        {
            return Task.CompletedTask;
        }

        try
        {
            return FinishAsync(reader.ReadResult(body, layout).Memory, cancellationToken);
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            return FinishWithoutAsync($"that cannot be read ({error.Message})", cancellationToken);
        }
    }

    /// <summary>Ends the loop of a completed job with its result. A fault of the loop no longer fails the job.</summary>
    public async Task FinishAsync(ReadOnlyMemory<float> result, CancellationToken cancellationToken)
    {
        WarnOfUnreadSettings();
        try
        {
            await loop.FinishAsync(result, cancellationToken);
        }
        catch (Exception error) when (error is UserCodeException or ModelMismatchException)
        {
            WarnOfNoResult("it has failed");
            context.LogLocally(((error as UserCodeException)?.WithDetail() ?? error).Message);
        }
    }

    /// <summary>Ends the loop of a completed job whose result this worker lacks.</summary>
    public Task FinishWithoutAsync(string cause, CancellationToken cancellationToken)
    {
        WarnOfNoResult(cause);
        return FinishAsync(default, cancellationToken);
    }

    private void WarnOfUnreadSettings()
    {
        if (_unread.Warning() is { } warning)
        {
            WarnOnce(nameof(UnreadSettings), warning);
        }
    }

    private void WarnOfNoResult(string cause) =>
        WarnOnce(nameof(WarnOfNoResult), $"it ends without the job's result, because {cause}; use the job's {OwnModel.ResultFile}");

    private HeldScore ScoreOf(string run, IReadOnlyDictionary<string, double> numbers, long rows)
    {
        var sums = SumsOf(numbers, rows);
        var isNotFinite = numbers.ContainsKey(NamedSum.Loss) && !sums.ContainsKey(NamedSum.Loss);
        if (isNotFinite)
        {
            WarnOnce(nameof(ScoreOf), "its score has no finite loss; check its rows and its function that evaluates", isOfData: true);
        }

        return new(run, rows, 0, null, null) { Named = sums, NonFiniteRows = isNotFinite ? rows : 0 };
    }

    private Dictionary<string, NamedSum> SumsOf(IReadOnlyDictionary<string, double> numbers, long rows)
    {
        var given = numbers.Where(static number => number.Key != "rows").ToList();
        var sums = NamedSum.Bounded(given.Select(number => KeyValuePair.Create(number.Key, new NamedSum(rows, number.Value * rows))));
        if (
            given.Select(static number => number.Key).Where(name => name != NamedSum.Loss && !sums.ContainsKey(name)).ToList()
            is [_, ..] dropped
        )
        {
            WarnOnce(
                nameof(SumsOf),
                $"its score leaves out {ShortList.Quoted(dropped, NamesShown)}. "
                    + $"Beside loss and accuracy, it keeps {OwnMetrics.MaxCount} finite numbers "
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
        var shared = model.File.Header.Entries.Select(static entry => entry.Name).Concat(model.Base.Names);
        if (loop.Offer.Tensors.Select(static tensor => tensor.Name).Except(shared, StringComparer.Ordinal).ToList() is [_, ..] own)
        {
            WarnOnce(
                nameof(WarnOfOwnTensors),
                $"the model file lacks {ShortList.Quoted(own, NamesShown)}, so these tensors stay on this worker"
            );
        }
    }

    private void WarnOnce(string topic, string text, bool isOfData = false)
    {
        if (!_warnings.Add(topic))
        {
            return;
        }

        var line = $"warning: trainer '{Trainer}': {text}";
        if (isOfData && HeldScores.IsSecret(context.Job))
        {
            context.LogLocally(line);
        }
        else
        {
            context.Observer.Say(context.Worker.Id, line);
        }
    }

    private UserCodeException Failed(string what) =>
        new(BuiltInKinds.Trainer, Trainer, $"{context.Worker.Id}: the trainer '{Trainer}' {what}");
}
